import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SPEC-IDENTITY',
  title: 'a cas fails although the value is an object or array that equals from',
  fix: 'Compare with isEqual(value, operation.from). === is true only for the very same object, and JSON text depends on the order of fields.',
  step: 1,
};
