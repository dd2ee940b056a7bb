import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-SILENT-MOVE',
  title: 'a replica moves to a view without broadcasting its VIEW-CHANGE',
  fix: 'Broadcast it on every move, also when you follow others. The new primary needs 2f + 1 of these messages.',
  step: 4,
};
