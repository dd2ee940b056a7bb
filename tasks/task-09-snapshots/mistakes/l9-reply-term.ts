import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-REPLY-TERM',
  title: "the reply to an InstallSnapshot does not carry this server's current term",
  fix: 'Build the reply from state.currentTerm at the moment when you return, after any change of term. The leader learns from it whether it is out of date.',
  step: 6,
};
