import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-HIGHER-ONLY',
  title: 'a valid NEW-VIEW for the view that the replica is changing to is ignored',
  fix: "Also enter the view if it equals state.view and the status is 'changing'. The move has already raised state.view, so that is the usual case.",
  step: 6,
};
