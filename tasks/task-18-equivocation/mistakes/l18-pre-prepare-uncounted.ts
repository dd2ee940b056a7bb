import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-PRE-PREPARE-UNCOUNTED',
  title: "the primary's pre-prepare is not counted as a vote",
  fix: "Count every vote for the digest by its signer. A pre-prepare has no replica field, but it is the primary's vote.",
  step: 3,
};
