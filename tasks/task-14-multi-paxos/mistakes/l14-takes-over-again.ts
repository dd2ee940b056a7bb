import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-TAKES-OVER-AGAIN',
  title: 'a promise that arrives after the majority makes the leader take over again',
  fix: "Ignore promises unless role is 'candidate'. A second takeover could propose another value in a slot, under the same ballot.",
  step: 4,
};
