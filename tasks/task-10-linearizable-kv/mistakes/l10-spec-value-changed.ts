import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SPEC-VALUE-CHANGED',
  title: "a read or a failed cas changes the key's value",
  fix: 'Return the old value unchanged in value, next to the result. That field is what the key holds afterwards, even if the operation fails.',
  step: 1,
};
