import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-PREPARE-TOO-MANY',
  title: "one prepare more than necessary is required, as if the primary's pre-prepare were not a vote",
  fix: 'Add 1 for the pre-prepare to the matching prepares of the backups, including your own. Send the commit as soon as that sum is a quorum, not only above it.',
  step: 3,
};
