import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-SAME-VALUE',
  title: 'the acceptor skips the ballot check, the update or the write when it already has the same value',
  symptom:
    'An acceptor holds "a" from ballot 1, and accepts "a" again under ballot 3. But it keeps ballot 1 in ' +
    'memory or on disk. "a" is chosen under ballot 3. The acceptor reports ballot 1 to the next proposer, ' +
    'which then picks a different value from ballot 2.',
  why:
    'The value is already stored, so there seems to be nothing to do. But the next proposer picks a value by its ' +
    'ballot, and the ballot has changed.',
  hints: [
    'S1 has (1, "a"), and S3 has (2, "b"). S1 and S2 accept (3, "a"), so "a" is chosen. Then ballot 4 sends ' +
      'prepares to S1 and S3. What must S1 report?',
    'An acceptor accepts a ballot and a value together. Its promises must report the highest ballot that it ' +
      'has accepted (Paxos Made Simple §2.2).',
    "In onAccept, don't compare v with acceptedV. Reject any ballot below the promise, even if the value is " +
      'the same. Otherwise set acceptedN and acceptedV, and persist.',
  ],
  source: 'Paxos Made Simple §2.2',
  step: 3,
  affects: ['onAccept'],
};
