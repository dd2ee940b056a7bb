import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-WRONG-PRIMARY',
  title: "the DoViewChange goes to a replica that is not the new view's primary",
  fix: 'Send it only to ctx.primaryOf(view), with the view that you are changing to.',
  step: 1,
};
