import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-STARTS-AGAIN',
  title: 'a DoViewChange that arrives after the primary has entered the view starts that view again',
  fix: "Ignore a DoViewChange for your own view unless the status is 'view-change'. Choosing a log again could drop operations that were appended since.",
  step: 2,
};
