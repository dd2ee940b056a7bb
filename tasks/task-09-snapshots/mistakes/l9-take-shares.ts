import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TAKE-SHARES',
  title: 'the snapshot shares objects with the running server, so later commands change it',
  fix: 'In takeSnapshot, copy both machine and sessions with structuredClone. A spread copies only the top level.',
  step: 2,
};
