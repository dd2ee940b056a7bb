import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-HIGHER-ONLY',
  title: 'a StartView for the view that the replica is changing to is ignored',
  fix: "Also enter the view if it equals state.view and the status is 'view-change'. The move has already raised state.view, so that is the usual case.",
  step: 3,
};
