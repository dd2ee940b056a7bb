import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-READ-FALSY',
  title: "a read of 0, false or '' is answered as if the key were missing",
  fix: "Test for a missing key with outcome.value === null. !outcome.value is also true for 0, false and '', which are ordinary values.",
  step: 3,
};
