import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-OPERAND',
  title: 'cas compares the stored value with the new value, not with the expected one',
  fix: 'Compare the stored value with command.expected. command.value is what to store if they are equal.',
  step: 1,
};
