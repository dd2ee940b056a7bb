import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-LOOSE-VALUES',
  title: 'two different values, such as 0 and false, count as the same',
  fix: 'Compare values with === and !==. The operators == and != convert their operands first.',
  step: 1,
};
