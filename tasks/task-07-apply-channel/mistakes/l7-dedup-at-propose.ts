import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L7-DEDUP-AT-PROPOSE',
  title: 'duplicate requests are not detected when entries are applied',
  symptom:
    'A retry arrives before the original is executed, or goes to another leader, so the log has both copies. Every server executes both: for example, a payment is made twice.',
  why: 'Checking the sessions before proposing saves a log entry, and catches every retry in a quiet system. But it misses a copy that is in the log and not applied yet.',
  hints: [
    'Two copies of a request can be in the log before either is executed. Which fields show that they are the same request? What does a server need, to answer the second copy without executing it?',
    "Each server keeps a session for every client: its latest sequence number and that request's result. The server checks the session when it applies an entry (Raft §8). All servers apply the same log in the same order, so they all make the same decision.",
    'Before you execute an entry that has a clientId, look it up in state.sessions. If the stored seq is the same or higher, execute { op: "noop" } at that index instead, and use the stored result. Otherwise execute the command, and store its seq and result in the session when you set lastApplied. Do this on every server.',
  ],
  source: 'Raft §8, thesis §6.3',
  step: 3,
  affects: ['onCommitAdvanced'],
};
