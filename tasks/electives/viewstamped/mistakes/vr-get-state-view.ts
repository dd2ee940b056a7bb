import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-GET-STATE-VIEW',
  title: "the GetState is based on the replica's own view, instead of the missed one",
  fix: 'Use the parameter view, both in the message and in ctx.primaryOf(view). state.view is the outdated view, whose primary may be gone.',
  step: 3,
};
