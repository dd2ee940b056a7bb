import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-NOT-HIGHEST',
  title: 'planNewView does not choose the certificate from the highest view',
  symptom: 'A request that one replica prepared in an old view replaces a request that was committed in a later view.',
  why: "Certificates can't conflict within one view, so any of them seems good enough.",
  hints: [
    'Request A was prepared in view 0, and request B in view 1, for the same sequence number. Which of them may have been committed?',
    'The new primary takes the pre-prepare with the highest view number (Castro & Liskov 1999, §4.4).',
    "For each sequence number, take the certificate whose pre-prepare has the highest view, even if its request is null. It doesn't matter which certificate comes first, or how often it is reported.",
  ],
  source: 'Castro & Liskov 1999, §4.4',
  step: 3,
};
