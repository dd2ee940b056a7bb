import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-MISSED-CHANGES',
  title: 'a replica that has missed a view changes its own state before the StartView has arrived',
  fix: "Only send the GetState, although §5.2 of the paper does more. With the new view number, the old log could pass for that view's, and the StartView for a duplicate.",
  step: 3,
};
