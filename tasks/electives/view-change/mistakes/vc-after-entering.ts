import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-AFTER-ENTERING',
  title: 'a VIEW-CHANGE for a view that has been entered still starts the timer or causes another NEW-VIEW',
  fix: "Start the timer, or send a NEW-VIEW, only while the status is 'changing'. More VIEW-CHANGEs can arrive after the view has begun.",
  step: 6,
};
