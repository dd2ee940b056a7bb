import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-FORGOTTEN',
  title: 'a change of view discards VIEW-CHANGEs for higher views',
  fix: 'Keep the stored messages when you move to a view or enter one. An early VIEW-CHANGE counts later, and no replica resends it.',
  step: 4,
};
