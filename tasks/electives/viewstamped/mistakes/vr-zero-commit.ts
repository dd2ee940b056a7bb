import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-ZERO-COMMIT',
  title: "the primary's response counts as missing if its commit number is 0 or its log is empty",
  fix: "Recognize the primary's response by its sender and its view, or compare its fields with undefined. 0 is falsy, but it is a valid commit number and length.",
  step: 4,
};
