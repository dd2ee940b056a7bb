import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-NOT-HIGHEST',
  title: 'the proposer picks the wrong value when the promises report several',
  symptom:
    'The promises report two values, from an older and a newer ballot. The proposer picks the older value, ' +
    'although the newer one was chosen. This needs three ballots, so it rarely shows up.',
  why:
    'Usually the promises report only one value. Then any rule works: the first, the last, the most common, or ' +
    "the first that isn't null.",
  hints: [
    'Two promises say (1, "a"), and one says (2, "b"). Which of the two values may be chosen already, and why can\'t it be the other?',
    "Propose the value with the highest reported ballot (Paxos Made Simple §2.2, P2c, phase 2 (a)). It doesn't " +
      'matter how many acceptors report a value, or which one replied first.',
    'Keep the highest acceptedN so far, and its value. For each promise with an acceptedN, ask ctx.compare whether it is higher. If so, take both from that promise.',
  ],
  source: 'Paxos Made Simple §2.2 (P2c)',
  step: 1,
  affects: ['chooseValue', 'onAccept'],
};
