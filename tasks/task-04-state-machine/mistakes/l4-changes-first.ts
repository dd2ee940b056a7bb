import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CHANGES-FIRST',
  title: 'the store changes before the order check throws',
  fix: 'Make the order check the first statement of applyCommand. Raise the index and run the command only after it has passed.',
  step: 5,
};
