import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-CHANGING-ONLY',
  title: 'a StartView for a higher view is ignored',
  fix: 'Enter any view above state.view, in normal status too. A view change needs only a majority, so it can finish without this replica.',
  step: 3,
};
