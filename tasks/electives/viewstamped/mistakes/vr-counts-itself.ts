import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-COUNTS-ITSELF',
  title: 'recovery ends with fewer than f + 1 responses',
  symptom: 'The replica recovers from a deposed primary, and forgets a later view in which it took part.',
  why: 'In every other quorum, a replica counts itself.',
  hints: [
    'What does the recovering replica itself know about the latest view?',
    'A recovering replica waits for f + 1 responses from different replicas (VR Revisited §4.3, step 3).',
    "Finish the recovery only with responses from at least f + 1 other replicas, even if a primary has responded. Don't count this replica.",
  ],
  source: 'VR Revisited §4.3',
  step: 4,
};
