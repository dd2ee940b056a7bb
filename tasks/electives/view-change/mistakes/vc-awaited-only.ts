import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-AWAITED-ONLY',
  title: 'a valid NEW-VIEW for a higher view is ignored',
  fix: 'Also enter a view above state.view, in any status. Its quorum shows that the others have moved on without this replica.',
  step: 6,
};
