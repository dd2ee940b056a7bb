import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SPEC-FALSY',
  title: "0, false or '' counts as a missing key",
  fix: "Test for a missing key with value === undefined, for both read and cas. !value is also true for 0, false and '', which are ordinary values.",
  step: 1,
};
