import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-OWN-PLAN',
  title: "a NEW-VIEW is compared with this replica's own certificates or stored messages",
  fix: 'Compute the expected plan only from the attached VIEW-CHANGEs. The primary may have used another quorum than the one that this replica has seen.',
  step: 7,
};
