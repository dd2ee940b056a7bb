import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-NO-VALUE-CHECK',
  title: 'a second value under one ballot is never reported',
  fix: "For each event of type 'accept', look for an earlier one with the same n and another v. Events of type 'accepted' are votes, and a proposal may get none.",
  step: 1,
};
