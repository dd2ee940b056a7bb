import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-NOT-PER-COMMAND',
  title: 'a metric per command is a total for the whole phase',
  fix: 'Divide the messages, the bytes and the heartbeats by the number of committed commands. Totals grow with the length of the run.',
  step: 3,
};
