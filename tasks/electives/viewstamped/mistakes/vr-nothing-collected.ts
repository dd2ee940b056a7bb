import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-NOTHING-COLLECTED',
  title: "a peer's restart throws an error if no messages have been collected yet",
  fix: 'Create the collections on first use, or check that they exist. onPeerRestarted is called in any status, also while state.own is empty.',
  step: 5,
};
