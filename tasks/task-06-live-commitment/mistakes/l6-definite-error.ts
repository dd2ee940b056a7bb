import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-DEFINITE-ERROR',
  title: 'a leader that steps down replies not-leader for commands that may still be committed',
  symptom: 'A client is told that its command was not accepted, but the next leader commits it.',
  why: 'The server is no longer the leader, so not-leader seems to be the truth. But the client takes it to mean that nothing happened.',
  hints: [
    "You have sent a client's entry to the followers, and now you step down. What can the next leader do with that entry? What does your reply tell the client?",
    'A later leader may commit the entry or overwrite it (Raft §5.4, §8). not-leader means that the command never entered the log, so it is true only before the append.',
    'In onSteppedDown, reply with the error "unknown" to every client in state.waiting, whatever the index of its entry.',
  ],
  source: 'Raft §5.4, §8',
  step: 4,
  affects: ['onSteppedDown'],
};
