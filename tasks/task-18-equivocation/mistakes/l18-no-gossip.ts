import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-NO-GOSSIP',
  title: 'a replica does not share, or does not read, the signed messages that prove a conflict',
  symptom:
    "The primary proposes one request to S2 and S3, and another to S4. No replica ever sees both pre-prepares. Or one replica finds the conflict and doesn't tell the others.",
  why: 'Each replica checks only the messages that it received directly. A careful attacker never sends both conflicting messages to the same replica.',
  hints: [
    'A correct replica ends up without evidence. Which message should have given it the proof? Does your code send that message, and does it read all of it?',
    'Every correct replica must eventually get evidence against an equivocating one (Haeberlen, Kouznetsov & Druschel 2007). A replica knows only the votes that reach it, and a Byzantine sender may leave some replicas out.',
    'Every correct replica must receive the two conflicting votes, and check them. When you have evidence against a new replica, found or received, send it to all peers. In onMessage, call observe for every vote in ballotsIn(message). If no replica ever receives both votes, ask which of your messages could carry one of them.',
  ],
  fixes: {
    onMessage:
      'When you have evidence against a new replica, send it to all peers, once. Do so even if it came in a notice, which may have reached only you. Call observe for every vote in ballotsIn(message). If you forward anything else, send that to all peers too.',
    toEmbed:
      'For a prepare, return the pre-prepare that you accepted, so that the other replicas can compare it with theirs. Embedding it only in a commit is not enough: when the votes are split, no commit may be sent.',
  },
  source: 'Haeberlen, Kouznetsov & Druschel 2007',
  step: 2,
  affects: ['toEmbed', 'onMessage'],
};
