import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-ONE-PER-CALL',
  title: 'one call applies only one entry or a limited batch, and leaves the others waiting',
  fix: 'Loop until no entry is left to apply. The node may not call your function again until something new happens.',
  step: 2,
};
