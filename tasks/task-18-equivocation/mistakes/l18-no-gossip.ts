import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-NO-GOSSIP',
  title: 'a replica that finds evidence does not send it to all its peers',
  symptom: "One replica finds a conflict and doesn't tell the others, so they never accuse the equivocator.",
  why: 'It seems enough that one replica knows. But a careful attacker sends both conflicting votes to at most one replica.',
  hints: [
    'A correct replica ends up without evidence. Which message should have given it the proof?',
    'Every correct replica must eventually get evidence against an equivocating one (Haeberlen, Kouznetsov & Druschel 2007). A replica knows only the votes that reach it, and a Byzantine sender may leave some replicas out.',
    "When you have evidence against a new replica, send { type: 'evidence', evidence } to each of ctx.peers. Check whether the replica is new before you store the evidence. If you forward anything else, send that to all peers too.",
  ],
  source: 'Haeberlen, Kouznetsov & Druschel 2007',
  step: 2,
  affects: ['onMessage'],
};
