import type { Code, Mistake, Place } from '#mistake';

const mutatingMethods = ['push', 'pop', 'shift', 'unshift', 'splice', 'sort', 'reverse'];

/**
 * Finds code that mutates an argument, by assignment or with an array method. `$0` and `$1` stand for a function's
 * first and second parameters.
 */
function findArgumentMutation(code: Code): Place | undefined {
  const messageMutations = mutatingMethods.flatMap((method) => [`$1.entries.${method}`, `request.entries.${method}`]);
  const pureFunctions = [code.in('quorumMatch'), code.in('nextCommitIndex')];
  return (
    code.calls(...messageMutations)[0] ??
    code.writes('$1.entries[]', '$1.entries.length', '$1.entries[].term')[0] ??
    pureFunctions.flatMap((pureFunction) => [
      ...pureFunction.calls(...mutatingMethods.map((method) => `$0.voters.${method}`)),
      ...pureFunction.writes('$0.matchIndex[]'),
    ])[0]
  );
}

export const mistake: Mistake = {
  id: 'G-ALIAS',
  title: 'the code changes something that it was handed, instead of a copy',
  symptom:
    'A message, or stored data taken from one, changes while another server still uses it: one server’s log changes when another cuts its own. Here the message is frozen, so the change throws.',
  why: 'JavaScript passes a message by reference. Sorting, shifting or pushing changes the very array that the sender, or the caller, still has.',
  fix: 'Copy what you want to change or keep, and change the copy.',
  hints: [
    'Who else holds the array that you are changing?',
    'Servers talk to each other by messages and share nothing else (Raft §5.1). Whatever one of them does to a message after sending or receiving it, no other server must see it.',
    'Where you sort, splice, push or assign into an argument, make a copy first: a spread, slice, or the variant of the method that returns a new array.',
  ],
  source: 'Raft §5.1',
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'the code changed something frozen: a message, or another input',
      seen: ({ found }) => found('G-ALIAS'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code changes an argument here',
      find: findArgumentMutation,
      examples: {
        wrong: [
          'export function quorumMatch(view) { view.matchIndex[view.self] = view.lastDurableSelf; }',
          'export function quorumMatch({ voters }) { return voters.sort()[0]; }',
          'export function onAppendEntries(s, m) { while (m.entries.length > 0) s.log.push(m.entries.shift()); }',
        ],
        right: [
          'export function quorumMatch({ voters }) { return [...voters].map((v) => v.length).sort()[0]; }',
          'export function onAppendEntriesReply(s, { from }) { s.matchIndex[from] = 1; s.log.push({ term: 1 }); }',
          'export function onAppendEntries(s, { entries }) { const rest = entries.map((e) => e.term); rest.shift(); s.own.rest = rest; }',
        ],
      },
    },
  ],
};
