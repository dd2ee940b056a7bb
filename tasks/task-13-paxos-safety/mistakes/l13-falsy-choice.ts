import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-FALSY-CHOICE',
  title: 'a chosen value such as null or 0 counts as no choice, or as equal to another value',
  fix: "Keep each choice as an object, and compare the values with ===. Don't test a value for truthiness, convert it to text, or use null to mean that nothing is chosen.",
  step: 2,
};
