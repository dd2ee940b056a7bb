import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-OLD-SESSIONS',
  title: 'the code still uses the old sessions after a snapshot has replaced them',
  fix: 'Read state.sessions anew for every entry. Installing a snapshot puts a new object there during your await.',
  step: 3,
};
