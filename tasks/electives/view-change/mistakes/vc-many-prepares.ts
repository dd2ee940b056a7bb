import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-MANY-PREPARES',
  title: 'a certificate needs more than 2f prepares',
  fix: "Require only 2 * f different backups, not config.quorum. The primary's pre-prepare is the remaining vote.",
  step: 2,
};
