import type { Mistake } from '#mistake';

const appendTest = "appends and persists one entry with the leader's current term";

export const mistake: Mistake = {
  id: 'L8-NONE',
  title: 'a new leader begins its term without a no-op',
  symptom:
    "The leader crashes, and no client sends a command. Entries from earlier terms stay uncommitted, although every server holds them. The new leader can't serve reads.",
  why: 'As long as clients keep sending commands, the next command does the same job, so nothing seems to be missing. Or the code adds a no-op only when the log seems to need one.',
  hints: [
    'Follow onElected each time this server wins a term. In which case does it add nothing to the log? Does that term need a no-op less than any other?',
    'A leader counts replicas only for entries from its own term, and committing one also commits all earlier entries (Raft §5.4.2). So each leader starts its term with a no-op (§8).',
    'In onElected, append a noop command with the current term after every election win. Do this even if the server has led before, the log ends with an older no-op, or everything is committed. If you keep a flag, one from an earlier term must not prevent the append.',
  ],
  source: 'Raft §5.4.2, §8',
  step: 1,
  affects: ['onElected'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the server won a term and added no entry',
      seen: ({ rows }) => rows({ test: appendTest, kind: 'no-entry' }).length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the code appends an entry with the wrong term, or changes existing entries',
      seen: ({ rows }) => rows({ test: appendTest, kind: ['entry-term', 'log-rewritten'] }).length > 0,
    },
    {
      kind: 'trace',
      weight: 1,
      says: 'a new leader committed nothing while no client sent commands',
      seen: ({ broke }) => broke('FIRST-ENTRY'),
    },
  ],
};
