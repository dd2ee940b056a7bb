import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NO-PERSIST',
  title: "the leader appends a client's command, but does not persist it",
  symptom:
    "The new entry never reaches the leader's disk, so the leader's own copy does not count towards a majority. If one of three servers is unreachable, the entry is never committed.",
  why: 'The entry is in state.log and the followers receive it, so the work looks complete. But state.log is only in memory until the server persists it.',
  hints: [
    'The leader appends an entry and crashes a minute later. Is the entry in its log after the restart?',
    'The log is persistent state. The leader counts its own copy of an entry only when that copy is on disk (Raft Fig. 2, persistent state; thesis §10.2.1).',
    "In onClientCommand, call ctx.persist() after you append the entry. You don't need to await it.",
  ],
  source: 'Raft Fig. 2 (persistent state)',
  step: 5,
  affects: ['onClientCommand'],
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: 'the leader appended a command, never wrote it to disk, and replication did not finish',
      seen: ({ broke, unpersistedCommands }) => broke('REPLICATION') && unpersistedCommands.length > 0,
    },
  ],
};
