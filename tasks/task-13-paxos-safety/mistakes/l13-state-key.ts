import type { Evidence, Mistake } from '#mistake';

/** Whether the learner's search misses violations that depend on how a state was reached, but finds the others. */
const keyOmitsHistory = ({ rows }: Evidence): boolean =>
  rows({ tag: 'vote-lost', kind: 'missed-violation', details: { reachedChoice: true } }).length > 0 &&
  rows({ tag: ['wrong-value-picked', 'unreported-vote'], kind: 'missed-violation' }).length === 0;

/** Whether the search misses violations only in the test cases where different events lead to the same state. */
const keyOmitsEvents = ({ rows }: Evidence): boolean => {
  const missed = rows({ kind: 'missed-violation' });
  return missed.length > 0 && missed.every(({ tags }) => tags.includes('converging-paths'));
};

/** Whether the search stays within its ballot limit, but fails to terminate on a model with more than one ballot. */
const revisitsStates = ({ rows }: Evidence): boolean =>
  rows({ kind: 'error', details: { name: 'SearchError' } }).length > 0 &&
  rows({ tag: 'one-ballot', kind: 'error', details: { name: 'SearchError' } }).length === 0 &&
  rows({ details: { leavesScope: true } }).length === 0;

export const mistake: Mistake = {
  id: 'L13-STATE-KEY',
  title: 'the state key omits information, or depends on the order of events',
  symptom:
    'The search reports a broken protocol as safe, because it treats new states as already visited. Or it hits ' +
    'the step limit, because it treats visited states as new.',
  why:
    "JSON.stringify of the model's state looks like a complete key. But that state does not contain overwritten " +
    'votes. JSON.stringify also turns every Map and Set into {}.',
  fix:
    "Build the key from the model's state and the history that your checks need, and nothing else. The key must " +
    'not depend on the order of events. keyOf supports Map and Set, and ignores their order.',
  hints: [
    'Two paths lead to the same state. On one of them, S2 voted for "a" before it voted for "b". Do the two ' +
      'paths get different keys? Do two orders of the same promises get the same key?',
    'You may skip a state only if a visited state leads to all the same violations. So the key must include ' +
      'everything that the rules check: the votes, promises and proposals so far (Paxos Made Simple §2.2, P1a, ' +
      'P2c).',
    "Build the key from the model's state and the set of past events. Convert the events to strings, and sort " +
      'them or put them into a Set. Then pass the state and the events to keyOf.',
  ],
  source: 'Paxos Made Simple §2.2',
  step: 5,
  affects: ['explore'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the search misses violations that depend on how a state was reached',
      seen: keyOmitsHistory,
    },
    {
      kind: 'test',
      weight: 4,
      says: "the search misses a promise, proposal or vote that does not change the model's state",
      seen: keyOmitsEvents,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the search keeps revisiting the same states',
      seen: revisitsStates,
    },
  ],
};
