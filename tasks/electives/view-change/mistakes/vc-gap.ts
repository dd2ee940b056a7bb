import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-GAP',
  title: "the new view's plan has no null request for a number without a certificate",
  symptom: 'The view starts, but nothing after the gap is ever executed.',
  why: 'Iterating over the certificates skips the numbers that have none.',
  hints: [
    'Only sequence number 3 is prepared. When can a replica execute it?',
    'Each number between the checkpoint and the highest certificate gets a pre-prepare, with the null request if necessary (Castro & Liskov 1999, §4.4).',
    'In planNewView, go through every number from the highest checkpoint plus one to the highest certificate. Where there is no certificate, use null as the request.',
  ],
  source: 'Castro & Liskov 1999, §4.4',
  step: 3,
};
