import type { Evidence, Mistake } from '#mistake';

const matchingVotesTest = 'counts only signed prepares that match the first pre-prepare';
const mixesPrepareDigests = ({ rows }: Evidence): boolean =>
  rows({ test: matchingVotesTest, tag: 'mixed-digests', kind: 'unexpected-commit' }).length > 0 &&
  rows({ test: 'sends a commit as soon as a quorum has voted' }).length === 0;
const mixesCommitDigests = ({ rows }: Evidence): boolean =>
  rows({ tag: 'mixed-commit-digests', kind: 'wrong-execution' }).length > 0 &&
  rows({ tag: 'one-commit-short' }).length === 0;

export const mistake: Mistake = {
  id: 'L17-DIGEST',
  title: 'votes for different requests are counted together',
  symptom:
    'A Byzantine primary proposes A to some backups and B to others. The code adds their votes together, so a replica prepares or executes a request with too few votes.',
  why: 'Each sequence number normally has one request, so the code stores votes by view and sequence number only. But the replicas are voting on which request gets that number.',
  hints: [
    'In a cluster of seven, votes for sequence number 1 arrive for A, B and A. How many of them does your code count for A?',
    'A vote matches a pre-prepare if it has the same view, sequence number and digest (Castro & Liskov 1999, §4.2).',
    'Count only the votes for the digest of the accepted pre-prepare. So store each vote with its digest, or make the digest part of its key.',
  ],
  fixes: {
    onPrepare:
      'Count only the prepares for the digest of the accepted pre-prepare. So store each prepare with its digest, or make the digest part of its key.',
    onCommit:
      'Count only the commits for the digest of the accepted pre-prepare. So store each commit with its digest, or make the digest part of its key.',
  },
  source: 'Castro & Liskov 1999, §4.2',
  step: 3,
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'votes for two different digests count towards one certificate',
      seen: (evidence) => mixesPrepareDigests(evidence) || mixesCommitDigests(evidence),
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a replica reached a quorum only by counting votes for another digest',
      seen: ({ pbft }) =>
        pbft.certificates.some(({ needed, backups, ofAnyDigest }) => backups < needed && ofAnyDigest >= needed) ||
        pbft.executions.some(({ needed, commits, ofAnyDigest }) => commits < needed && ofAnyDigest >= needed),
    },
  ],
};
