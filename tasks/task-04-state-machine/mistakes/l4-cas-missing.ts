import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-MISSING',
  title: 'a cas can succeed on a missing key',
  fix: "Before you compare, test values.has(key), and return the error 'no such key' if it is false. A missing key differs from one that holds null.",
  step: 1,
};
