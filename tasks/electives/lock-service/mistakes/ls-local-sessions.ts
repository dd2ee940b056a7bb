import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-LOCAL-SESSIONS',
  title: "the clients' latest requests are lost when a replica starts from a snapshot",
  fix: "Keep each client's latest seq and result in state.machine, not in state.own. A retry may reach a new leader that has only the snapshot.",
  step: 2,
};
