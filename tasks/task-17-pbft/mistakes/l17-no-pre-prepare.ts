import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-NO-PRE-PREPARE',
  title: 'a replica sends a commit on prepares alone, without having accepted their pre-prepare',
  fix: 'Count prepares only for the digest of the pre-prepare that you have accepted. Until it arrives, only store them.',
  step: 3,
};
