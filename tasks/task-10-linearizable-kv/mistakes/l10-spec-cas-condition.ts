import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SPEC-CAS-CONDITION',
  title: 'whether a cas succeeds does not depend on the value being equal to from',
  fix: 'Store to only if isEqual(value, operation.from) is true. Otherwise keep the value, and reply with error 22.',
  step: 1,
};
