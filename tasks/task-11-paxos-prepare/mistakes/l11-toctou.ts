import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-TOCTOU',
  title: "an acceptor's promise can fall back to a lower ballot",
  symptom:
    'An acceptor promises ballot 7, and then overwrites that promise with ballot 5. It then accepts ballots 5 ' +
    'and 6, which breaks its promise to the proposer of ballot 7.',
  why:
    'The code compares the ballots, awaits the disk, and only then sets promised. Two concurrent prepares can ' +
    'both pass the comparison. Or the code sets promised regardless of the comparison.',
  hints: [
    'A prepare for ballot 7 arrives, and one for ballot 5 right after it. What is state.promised after both handlers finish?',
    'After promising a ballot, an acceptor never accepts a lower one (Paxos Made Simple §2.2, phase 1 (b), ' +
      'P1a). So promised must never decrease.',
    "Compare the prepare's ballot with state.promised, not with acceptedN. Use compareBallots, because < is false for any two objects. If the ballot is lower, return a nack and change nothing. Otherwise set state.promised right after the comparison, before any await.",
  ],
  source: 'Paxos Made Simple §2.2 (P1a)',
  step: 3,
  affects: ['onPrepare'],
};
