import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-WATERMARK',
  title: 'a value counts as chosen although it was accepted under another ballot',
  symptom:
    'A lagging follower executes a command that was never chosen. It accepted that command from an old leader, ' +
    'and then the new leader announced the slot as chosen.',
  why:
    'The leader announces that slots up to 7 are chosen, and the follower has accepted a value in each. Those ' +
    "values look like the chosen ones. But a value from another ballot may differ from the leader's.",
  hints: [
    'A follower accepted "a" in slot 5 under ballot 1. The leader of ballot 2 announces that slot 5 is chosen. ' +
      'Must the chosen value be "a"?',
    'A value is chosen when a majority has accepted it under one ballot. Two ballots may carry two values, and only one of them can be chosen (Paxos Made Simple §2.2, §2.3).',
    "In onDecide, learn the value that the message carries. If your messages carry none, use your own accepted value only if its ballot equals the message's n, and announce only slots that were chosen under that ballot.",
  ],
  fixes: {
    onDecide:
      "In onDecide, learn the value that the message carries. If your messages carry only chosenUpTo, use your own accepted value only if its ballot equals the message's n. The node fetches the other slots.",
    onAccepted:
      "Announce only what a majority has accepted under your own ballot. If you send chosenUpTo, each slot up to it must be below your fromSlot, or have such a majority. Don't use lastApplied, which may include slots that another ballot chose.",
    onHeartbeat:
      "If you repeat chosenUpTo in onHeartbeat, each slot up to it must be below your fromSlot, or be accepted by a majority under your own ballot. Don't use lastApplied, which may include slots that another ballot chose.",
  },
  source: 'Paxos Made Simple §2.2, §2.3',
  step: 5,
  affects: ['onDecide', 'onAccepted', 'onHeartbeat'],
};
