import type { Evidence, Mistake } from '#mistake';

/** Whether a test case failed because a new leader re-proposed a value under a ballot other than its own. */
const reusesOldBallot = ({ rows }: Evidence): boolean => rows({ kind: 'wrong-ballot' }).length > 0;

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
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: "the new leader proposes under a ballot that isn't its own",
      seen: reusesOldBallot,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a server sent an accept request under a ballot that it had not started',
      seen: ({ replicas }) => replicas.proposed.some(({ isOwn }) => !isOwn),
    },
  ],
};
