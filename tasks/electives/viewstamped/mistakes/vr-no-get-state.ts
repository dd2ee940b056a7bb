import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-NO-GET-STATE',
  title: 'a replica that is changing to a view, and has missed its StartView, sends no GetState',
  fix: 'Send the GetState whenever onMissedView is called, even if the view equals state.view. The node calls it only for a view that you have not entered.',
  step: 3,
};
