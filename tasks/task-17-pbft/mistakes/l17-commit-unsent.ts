import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-COMMIT-UNSENT',
  title: "a replica sends no commit if the others' commits have arrived first",
  fix: 'Multicast your commit whenever a request becomes prepared, even if you can execute it at once. Another replica may need it for its quorum.',
  step: 4,
};
