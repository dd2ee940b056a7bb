import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-NOT-HIGHEST',
  title: 'a certificate is not chosen by its view',
  symptom: 'A request that prepared at one replica long ago replaces one that was committed since.',
  why: 'Certificates can’t conflict within one view, so any of them seems good enough.',
  fix: 'For each sequence number, take the certificate from the highest view.',
  hints: [
    'A prepared in view 0 and B in view 1, at the same number. Which of them can have been committed?',
    'The new primary takes the pre-prepare with the highest view number (§4.4).',
    'Compare the views of the certificates’ pre-prepares, also if the request is null. Order and frequency don’t matter.',
  ],
  source: 'Castro & Liskov 1999, §4.4',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'only conflicting certificates give a wrong plan',
      seen: ({ rows }) =>
        rows({ tag: 'conflict' }).length > 0 && rows({ tag: 'plan', withoutTag: 'conflict' }).length === 0,
    },
  ],
};
