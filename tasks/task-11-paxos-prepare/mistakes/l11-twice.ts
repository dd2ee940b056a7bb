import type { Evidence, Mistake } from '#mistake';

/** Whether counting promises fails only in the test cases where phase 2 has already begun. */
const restartsPhase2 = ({ rows }: Evidence): boolean => {
  const wrong = rows({ test: 'counts acceptors, and for one ballot' });
  return wrong.length > 0 && wrong.every(({ tags }) => tags.includes('in-phase-2'));
};

export const mistake: Mistake = {
  id: 'L11-TWICE',
  title: 'phase 2 begins a second time under the same ballot',
  symptom:
    'Two acceptors promise, and the proposer sends out its own value. Then a third promise comes, or a second copy of one of the two, and the proposer sends out a value once more, under the same ballot. If that is another value by now, the acceptors hold two values of one ballot.',
  why: 'More than a majority is still a majority, so each further promise seems to say “go”. Or a refusal empties the promises while the ballot goes on. Then late and duplicated promises make up a majority once more.',
  fix: 'Return the promises only at the moment when they become a majority. Empty them only where a new ballot begins, or give the ballot up together with them.',
  hints: [
    'Phase 2 has begun with the promises of S1 and S2. Then S3’s promise comes, and tells of a value. What does your onPromise return? And what if S2’s promise comes again, or S2 has refused the accept in between?',
    'A proposer may make several proposals, but each has a number of its own (Paxos Made Simple §2.2). So under one ballot it proposes one value, once.',
    'Return the promises only if this very promise made them a majority. In onNack, leave state.promises alone, or set state.ballot to null as well.',
  ],
  source: 'Paxos Made Simple §2.2',
  affects: ['onPromise', 'onNack'],
  signals: [
    { kind: 'test', weight: 4, says: 'phase 2 begins a second time under the same ballot', seen: restartsPhase2 },
    {
      kind: 'trace',
      weight: 3,
      says: 'two values were sent out under one ballot, and no ballot was begun twice',
      seen: ({ broke, paxos }) => broke('ONE-VALUE') && paxos.begun.every(({ reused }) => reused === undefined),
    },
  ],
};
