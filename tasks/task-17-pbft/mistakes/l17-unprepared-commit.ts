import type { Evidence, Mistake } from '#mistake';

/** Whether a test case failed because a replica executed a request that it had not prepared. */
const executesUnprepared = ({ rows }: Evidence): boolean =>
  rows({ test: 'is committed when it is prepared, with 2f + 1 commits', tag: 'not-prepared', kind: 'wrong-execution' })
    .length > 0;

export const mistake: Mistake = {
  id: 'L17-UNPREPARED-COMMIT',
  title: 'a replica executes on 2f + 1 commits without being prepared itself',
  symptom:
    'Commits overtake prepares, and a replica executes a request without a prepared certificate for it. If the primary fails then, this replica can’t prove to the next one what it has executed.',
  why: '2f + 1 replicas say that they have prepared the request, and at least f + 1 of them are correct: what more could you want? But the paper’s proof needs the certificate here as well: this replica takes it along into the next view.',
  fix: 'Execute when the request is prepared here and 2f + 1 commits match. These may come in either order, so keep early messages.',
  hints: [
    'The commits of all others arrive before the second prepare. What do the prepares that this replica has counted tell it about the request?',
    'committed-local(m, v, n, i) is true if prepared(m, v, n, i) is true and i has accepted 2f + 1 commits that match (Castro & Liskov 1999, §4.2).',
    'Before you execute, check first that the request is prepared, then count commits. Make this check after every message, prepares included.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  signals: [
    { kind: 'test', weight: 4, says: 'it executes a request that is not prepared', seen: executesUnprepared },
    {
      kind: 'trace',
      weight: 2,
      says: 'a replica executed a request without having sent its commit',
      seen: ({ pbft }) => pbft.executions.some(({ isPrepared }) => !isPrepared),
    },
  ],
};
