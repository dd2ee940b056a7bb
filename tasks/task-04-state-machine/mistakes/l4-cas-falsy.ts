import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-FALSY',
  title: "cas takes a key that holds a value such as null, 0 or '' for a missing key",
  fix: "Test for the key with values.has(key). null, 0, '' and false are ordinary values, so the value can't tell you whether the key exists.",
  step: 1,
};
