import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-OLD-BALLOT',
  title: 'a new leader proposes old values under their old ballots, not under its own',
  symptom:
    "Servers that have promised the new leader's ballot reject its first accept requests, so the open slots " +
    "stay open. Or they accept the requests, under another server's ballot.",
  why:
    'A promise reports a slot, a ballot and a value, and it is easy to copy all three into the accept request. ' +
    'But the reported ballot is only for picking the value.',
  hints: [
    'The acceptors have promised ballot 2. You send them an accept request with ballot 1. How do they reply?',
    "An accept request carries the same ballot as the proposer's prepare. Only its value comes from the " +
      'promises (Paxos Made Simple §2.2, phase 2 (a)).',
    'For the accept request, take only slot and v from what a promise reports. The n in every accept request is state.ballot.',
  ],
  source: 'Paxos Made Simple §2.2 (phase 2 (a)), §3',
  step: 4,
  affects: ['startPrepare', 'onPromise', 'propose'],
};
