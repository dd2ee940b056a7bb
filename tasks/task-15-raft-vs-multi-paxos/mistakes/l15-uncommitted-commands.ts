import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-UNCOMMITTED-COMMANDS',
  title: 'uncommitted subtracts the committed commands, instead of the committed entries',
  fix: 'Subtract commits.length from submitted. Both count entries, and one entry can hold several commands.',
  step: 4,
};
