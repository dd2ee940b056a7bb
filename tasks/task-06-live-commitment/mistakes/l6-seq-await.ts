import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-SEQ-AWAIT',
  title: "the leader awaits each follower's reply before it sends to the next follower",
  symptom:
    'One unreachable follower blocks all followers after it in the list. They get no entries or heartbeats until its RPC times out. Commits stop, and another server starts an election, although a majority is healthy.',
  why: "A loop with an await is the simplest way to write “send to all”. The delays add up, but you don't notice while every follower replies within milliseconds.",
  hints: [
    'The first follower in your list is unplugged. When does the second one get its message?',
    'A leader sends AppendEntries to its followers in parallel (Raft §5.3), so that a minority of slow servers delays nothing (Raft §2).',
    "Don't await between the messages of one round. Write an async function that sends to one follower and handles its reply. Call it for every peer without awaiting it. Each call must catch its own timeout.",
  ],
  source: 'Raft §2, §5.3',
  step: 2,
  affects: ['propose', 'replicate'],
};
