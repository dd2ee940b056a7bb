import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-LONGEST',
  title: 'the new primary does not always prefer the log with the highest lastNormalView',
  symptom: "A deposed primary's uncommitted operations replace those that a later view committed.",
  why: 'Within one view the longest log is the best, and all the messages carry the same new view.',
  hints: [
    'A primary was cut off, and kept appending. How many of those operations are committed?',
    'The new primary takes the log with the latest normal view, and only then looks at the length (VR Revisited §4.2, step 3).',
    'Choose the log with the highest lastNormalView. Only if several logs have that view, choose the longest of them.',
  ],
  source: 'VR Revisited §4.2',
  step: 2,
};
