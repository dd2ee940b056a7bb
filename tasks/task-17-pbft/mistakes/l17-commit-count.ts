import type { Evidence, Mistake } from '#mistake';

const commitQuorumTest = 'is committed when it is prepared, with 2f + 1 commits';

/**
 * Whether the test cases show a replica that executes a request with one commit too few, but does require it to be
 * prepared.
 */
const acceptsTooFewCommits = ({ rows }: Evidence): boolean =>
  rows({ test: commitQuorumTest, tag: 'one-commit-short', kind: 'wrong-execution' }).length > 0 &&
  rows({ test: commitQuorumTest, tag: 'not-prepared' }).length === 0;

export const mistake: Mistake = {
  id: 'L17-COMMIT-COUNT',
  title: 'a request counts as committed with commits from too few different replicas',
  symptom:
    'A replica executes a request that only it and one other replica have committed. Within one view nothing goes wrong. But the next primary may hear from neither of them, and give the number to another request.',
  why: '2f prepares are enough to be prepared, so 2f or f + 1 commits look like enough, too. As long as there is only one view, nothing shows that they aren’t.',
  fix: 'Count the different replicas whose commits match, including this one and the primary. It takes 2f + 1.',
  hints: [
    'When a new primary asks around, f replicas may be faulty and f others slow. How many replicas must have prepared the request, so that the new primary still hears of it?',
    'committed-local needs 2f + 1 matching commits from different replicas, possibly including the replica’s own (Castro & Liskov 1999, §4.2).',
    'Count each signer of a matching commit once, add this replica’s own commit, and compare with state.config.quorum.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  affects: ['onPrePrepare', 'onPrepare', 'onCommit'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it executes a prepared request with fewer than 2f + 1 commits',
      seen: acceptsTooFewCommits,
    },
    {
      kind: 'trace',
      weight: 1,
      says: 'a replica executed a request after fewer than 2f + 1 commits, by whatever name and for whatever digest',
      seen: ({ pbft }) =>
        pbft.executions.some(
          ({ isPrepared, needed, commits, ofAnyDigest, byName }) =>
            isPrepared && Math.max(commits, ofAnyDigest, byName) < needed,
        ),
    },
  ],
};
