import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-NONE',
  title: 'a new leader begins its term without a no-op',
  symptom:
    "The leader crashes, and no client sends a command. Entries from earlier terms stay uncommitted, although every server holds them. The new leader can't serve reads.",
  why: 'As long as clients keep sending commands, the next command does the same job, so nothing seems to be missing. Or the code adds a no-op only when the log seems to need one.',
  hints: [
    'Follow onElected each time this server wins a term. In which case does it add nothing to the log? Does that term need a no-op less than any other?',
    'A leader counts replicas only for entries from its own term, and committing one also commits all earlier entries (Raft §5.4.2). So each leader starts its term with a no-op (§8).',
    'In onElected, append an entry with state.currentTerm and a noop command to the log. If the append is already there, check that no condition before it returns after a new win.',
  ],
  source: 'Raft §5.4.2, §8',
  step: 1,
  affects: ['onElected'],
};
