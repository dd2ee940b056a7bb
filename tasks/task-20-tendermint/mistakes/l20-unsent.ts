import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-UNSENT',
  step: 7,
  title:
    'after a restart, the validator does not resend or does not count all messages that it has signed at this height',
  symptom:
    "A validator prevotes while partitioned, crashes, and restarts. It correctly doesn't vote again, but no other validator has received its vote. If one more validator is silent, the cluster waits for ever.",
  why: 'The code persists the vote only to avoid voting twice. It is easy to forget that the other validators may never have received that vote.',
  hints: [
    'Your validator signed a prevote while its link was down. Now it restarts in step prevote. How will the others get that vote? Is the vote still in your own log?',
    "A restarted validator resends the messages that it had signed, unchanged (CometBFT specification, write-ahead log). The others need votes from more than two thirds before they even start a timeout (Buchman, Kwon & Milosevic 2018, lines 34 and 47 of the paper's Algorithm 1).",
    "Keep every message of this height in state.signed, with its type and round as the key. In onStart, put each of them into your log, and call ctx.broadcast(message). Don't sign it again.",
  ],
  source: 'CometBFT specification, write-ahead log',
  affects: ['onStart'],
};
