import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-LOCAL-LEASES',
  title: 'the leases are lost when a replica starts from a snapshot',
  fix: 'Keep them in state.machine, as plain data. A snapshot has nothing from state.own.',
  step: 1,
};
