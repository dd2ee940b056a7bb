import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'G-ALIAS',
  title: 'the code mutates an input instead of a copy',
  symptom:
    "The code mutates a message, or data stored from a message, while another server still uses it. For example, one server's log changes when another server truncates its own. The grader freezes messages, so the mutation throws.",
  why: 'JavaScript passes a message by reference. Sorting, shifting or pushing changes the same array that the sender or the caller still uses.',
  hints: [
    'Which other code has a reference to the array or object that you are changing?',
    'Servers communicate only through messages and share no memory (Paxos Made Simple §2.1). If a server changes a message after sending or receiving it, no other server may see that change.',
    'Before you sort, splice, push or assign into an argument, copy it. Use a spread, slice, or a method that returns a new array.',
  ],
  source: 'Paxos Made Simple §2.1',
  step: 1,
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'the code mutated a frozen message or another frozen input',
      seen: ({ found }) => found('G-ALIAS'),
    },
  ],
};
