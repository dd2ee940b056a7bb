import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'G-STALE-AWAIT',
  title: 'the code does not recheck its term and role after an await',
  symptom:
    "A leader awaits a write or a reply, and steps down in the meantime. The handler then continues as if the server were still leader. It counts a reply from an old term, or sends messages in a term that it doesn't lead.",
  why: 'Code after an await looks as if it ran immediately, but other handlers may have run in between.',
  hints: [
    "While your code waits at the await, what may happen to this server's term and role?",
    "Terms are Raft's logical clock (Raft §5.1). When its term ends, a leader must stop acting as leader. It must not use replies from that term in a later term.",
    "Keep currentTerm in a constant before the await. Right after the await, compare it with the state's currentTerm, and check that the role is still leader. Return if either has changed.",
  ],
  source: 'Raft §5.1',
  step: 1,
  fitsChain: ({ changedDuringWait }) => ['currentTerm', 'role'].some((field) => changedDuringWait.includes(field)),
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: "after a write, a server sent AppendEntries in a term that it doesn't lead",
      seen: ({ lateSends }) => lateSends.length > 0,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a matchIndex was too high, or a Raft safety property was violated',
      seen: ({ broke }) => ['MATCH-SOUND', 'LM', 'LC', 'SMS', 'LAO', 'ES'].some(broke),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'examples without overlapping calls fail too, so interleaving is probably not the cause',
      seen: ({ rows }) => rows({ withoutTag: 'overlapping-calls' }).length > 0,
    },
  ],
};
