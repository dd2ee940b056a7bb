import type { Evidence, Mistake } from '#mistake';

const secondChoiceTest = 'sees a second choice, whatever has been overwritten';

/** Whether the learner's search misses violations that depend on how a state was reached, but finds the others. */
const keyOmitsHistory = ({ rows }: Evidence): boolean =>
  rows({ tag: 'vote-lost', kind: 'missed-violation', details: { reachedChoice: true } }).length > 0 &&
  rows({ tag: ['wrong-value-picked', 'unreported-vote'], kind: 'missed-violation' }).length === 0 &&
  rows({ test: secondChoiceTest }).length === 0;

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
  title: 'the key of a state leaves something out, or includes the order of events',
  symptom:
    'The search calls a broken protocol safe, because it takes new states for known ones. Or it is stopped, because it takes known states for new ones, again and again.',
  why: 'The model’s state looks like everything there is, and JSON.stringify like a way to make a key. But votes that were overwritten are not in that state, and JSON.stringify turns every Map and Set into {}.',
  fix: 'Build the key from the model’s state and whatever your checks remember of the past, and from nothing else. The order of events doesn’t belong in it. keyOf knows Map and Set, and sorts them.',
  hints: [
    'Two paths lead to the same state. On one of them S2 had voted for "a" before it voted for "b". Does your key tell the two apart? And would it also tell apart two orders of the same two promises?',
    'You may skip a state if everything that can be found from it can also be found from one that you met before. So what the rules look at is part of it: the votes, promises and proposals so far (Paxos Made Simple §2.2, P1a, P2c).',
    'Build the key from the model’s state and the set of past events. A list keeps an order, so sort its texts first, or put them into a Set. Then let keyOf make the text.',
  ],
  source: 'Paxos Made Simple §2.2',
  affects: ['explore'],
  signals: [
    { kind: 'test', weight: 4, says: 'the search misses what only the past of a state shows', seen: keyOmitsHistory },
    {
      kind: 'test',
      weight: 4,
      says: 'the search misses a promise, a proposal or a vote that has left no mark in the state',
      seen: keyOmitsEvents,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the search takes the same states for new ones, again and again',
      seen: revisitsStates,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'JSON.stringify makes a key here, and turns every Map or Set into {}',
      find: (code) => code.in('explore').calls('JSON.stringify')[0],
      examples: {
        wrong: [
          'export function explore(model, scope) { const seen = new Set(); const key = JSON.stringify([model.start, new Map()]); seen.add(key); }',
        ],
        right: [
          "import { keyOf } from '#harness'; export function explore(model, scope) { const seen = new Set(); seen.add(keyOf([model.start, new Map()])); }",
        ],
      },
    },
  ],
};
