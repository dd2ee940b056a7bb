import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-OLD-MACHINE',
  title: 'commands still go to the old state machine after a snapshot has replaced it',
  fix: 'Read state.machine anew for every command. Installing a snapshot puts a new object there during your await.',
  step: 1,
};
