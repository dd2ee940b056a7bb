import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-NO-SESSION',
  title: "a command goes into the log without its request's clientId and seq, so the sessions can't recognize a retry",
  symptom:
    'A reply is lost, the client sends the same request again, and the operation is executed twice. A repeated ' +
    "write can overwrite another client's newer value.",
  why:
    'The store needs only the key and the value, and writing the same value twice looks harmless. But another ' +
    'client may write between the two executions.',
  hints: [
    'The same request reaches the log twice, because its first reply was lost. How does the state machine ' +
      'recognize the second entry as a duplicate?',
    "A client gives each command a sequence number. The state machine stores each client's latest number and " +
      'its result. For a duplicate, it returns the stored result without executing the command again (Raft §8, ' +
      'thesis §6.3).',
    "Copy the request's clientId and seq into the command, for a write as well as for a cas. Task 7 uses only " +
      'those two fields to detect duplicates.',
  ],
  source: 'Raft §8; thesis §6.3',
  step: 2,
  affects: ['onRequest'],
};
