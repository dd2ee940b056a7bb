import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NOT-CANDIDATE',
  title: 'the server does not become a candidate with the new ballot in state.ballot',
  fix: "Set role to 'candidate', and store the new ballot in state.ballot. The server may lead only after a majority has promised that ballot.",
  step: 3,
};
