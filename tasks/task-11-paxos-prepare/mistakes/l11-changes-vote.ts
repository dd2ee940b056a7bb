import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-CHANGES-VOTE',
  title: "a prepare changes the acceptor's last vote",
  fix: 'Change only state.promised. The accepted value may already be chosen, so every later promise must report the same vote, until phase 2 replaces it.',
  step: 3,
};
