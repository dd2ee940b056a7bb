import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-PER-SUBMITTED',
  title: 'a metric per command is divided by the submitted entries, instead of by the committed commands',
  fix: 'Add up the commands of the commits, and divide by that sum. submitted counts entries, and includes those that were never committed.',
  step: 3,
};
