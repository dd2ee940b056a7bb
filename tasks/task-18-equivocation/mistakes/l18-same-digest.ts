import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-SAME-DIGEST',
  title: 'two votes with the same digest are accepted as evidence',
  fix: "Also require that the two digests differ, and don't compare the whole votes. A correct replica's vote can exist in several copies.",
  step: 5,
};
