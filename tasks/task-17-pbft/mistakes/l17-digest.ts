import type { Mistake } from '#mistake';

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
};
