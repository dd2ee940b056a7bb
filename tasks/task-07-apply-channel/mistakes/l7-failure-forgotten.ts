import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-FAILURE-FORGOTTEN',
  title: 'the retry of a failed request does not get the original failure',
  symptom: 'A cas fails, its reply is lost, and the retry succeeds because the value has changed meanwhile.',
  why: 'A failed command changes nothing, so there seems to be nothing to remember.',
  hints: [
    "A cas fails, and another client then writes the value that it expected. Now the retry is applied. What is in the client's session?",
    'A request is executed once, and each retry gets that one result (Raft §8; thesis §6.3). A failure is a result too.',
    'Store seq and result in the session after every command that you execute, and use them for a retry, whether result.ok is true or false.',
  ],
  source: 'Raft §8; thesis §6.3',
  step: 3,
  affects: ['onCommitAdvanced'],
};
