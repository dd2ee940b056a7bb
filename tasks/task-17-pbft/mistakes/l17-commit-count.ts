import type { Evidence, Mistake } from '#mistake';

/**
 * Whether the test cases show a replica that executes a request with one commit too few, but does require it to be
 * prepared. A quorum that is too small only among seven replicas is L17-MAJORITY.
 */
const acceptsTooFewCommits = ({ rows }: Evidence): boolean =>
  rows({ tag: 'one-commit-short', kind: 'wrong-execution' }).some(({ tags }) => tags.includes('four-replicas')) &&
  rows({ tag: 'not-prepared' }).length === 0;

export const mistake: Mistake = {
  id: 'L17-COMMIT-COUNT',
  title: 'a request counts as committed with commits from too few different replicas',
  symptom:
    'A replica executes a request after only two commits, including its own. Nothing goes wrong within one view. But the next primary may hear from neither replica, and assign the sequence number to another request.',
  why: '2f prepares are enough to prepare a request, so 2f or f + 1 commits also look sufficient. The bug only shows during a view change.',
  hints: [
    'Which replicas have sent a matching commit when your replica executes the request? How many different ones are they?',
    'A request is committed at a replica once a quorum of different replicas has sent matching commits, possibly including the replica itself (committed-local in Castro & Liskov 1999, §4.2).',
    "Count each signer of a matching commit once, and add this replica's own commit. Execute the request only if that sum is a quorum, as your current step defines it.",
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 4,
  affects: ['onPrePrepare', 'onPrepare', 'onCommit'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the replica executes a prepared request with fewer than 2f + 1 commits',
      seen: acceptsTooFewCommits,
    },
    {
      kind: 'trace',
      weight: 1,
      says: 'a replica executed a request with fewer than 2f + 1 commits, even counting forged or mismatched commits',
      seen: ({ pbft }) =>
        pbft.executions.some(
          ({ isPrepared, needed, commits, ofAnyDigest, byName }) =>
            isPrepared && Math.max(commits, ofAnyDigest, byName) < needed,
        ),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the replica executes a request that too few replicas have signed a commit for',
      seen: ({ rows }) =>
        rows({ test: 'counts only signed commits that match the pre-prepare', kind: 'wrong-execution' }).length > 0,
    },
  ],
};
