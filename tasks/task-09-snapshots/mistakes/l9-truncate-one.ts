import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TRUNCATE-ONE',
  title: 'truncateFrom deletes only one entry, and keeps those after it',
  fix: 'Delete the entry at index and all later ones. Keep only the part of state.log before its position.',
  step: 1,
};
