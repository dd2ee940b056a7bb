import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-OVERWRITE',
  title: 'a stored vote is lost when another vote arrives, so a later conflict with it is not found',
  symptom: 'A replica votes for A and then for B, but is never accused. When B arrives, A is no longer stored.',
  why: "The code keeps only each replica's latest message, as is usual for heartbeats. An equivocator can then erase its first vote by sending another message.",
  hints: [
    'S4 prepares A for number 1, then something for number 2, then B for number 1. Which of its votes do you still have when B arrives?',
    'Evidence consists of two messages, so you must still have the first when the second arrives. PeerReview keeps the whole log of what was received (Haeberlen, Kouznetsov & Druschel 2007).',
    'Keep one vote for each combination of signer, type, view and seq. Store a vote only if nothing is stored yet for its combination (??=), and never delete one.',
  ],
  source: 'Haeberlen, Kouznetsov & Druschel 2007',
  step: 1,
  affects: ['observe', 'onMessage', 'toEmbed'],
};
