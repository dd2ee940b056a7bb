import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-STRING-KEY',
  title: 'votes for different values are added up if String gives both values the same text',
  fix: "Convert a key with keyOf, or compare with isEqual. String and template strings give all objects the same text, and also 1 and '1'.",
  step: 4,
};
