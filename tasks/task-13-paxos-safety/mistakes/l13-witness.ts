import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-WITNESS',
  title: 'the witness is not the index of the earlier event that proves the violation',
  fix: "Give the position in events of the higher promise, or of the ballot's other proposal. A ballot number, or a position in a filtered list, points to another event.",
  step: 1,
};
