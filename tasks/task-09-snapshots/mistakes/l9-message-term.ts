import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-MESSAGE-TERM',
  title: "an InstallSnapshot does not carry the leader's current term",
  fix: "Set term to state.currentTerm each time you build the message. The term of the snapshot's last entry goes into lastIncludedTerm.",
  step: 5,
};
