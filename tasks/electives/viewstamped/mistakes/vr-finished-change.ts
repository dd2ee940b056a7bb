import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-FINISHED-CHANGE',
  title: 'a StartViewChange is still counted after the replica has entered that view',
  fix: "Count the message only if the views are equal and the status is 'view-change'. In normal status, it is a late message of a view change that is over.",
  step: 1,
};
