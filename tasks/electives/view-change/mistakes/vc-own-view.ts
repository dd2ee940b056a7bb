import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-OWN-VIEW',
  title: "the VIEW-CHANGE takes its view from the replica's state, instead of the parameter view",
  fix: 'Put the parameter view into the message. It may be any later view, because a replica can skip views.',
  step: 1,
};
