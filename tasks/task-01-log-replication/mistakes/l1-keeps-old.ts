import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-KEEPS-OLD',
  title: 'becomeLeader does not overwrite the nextIndex or matchIndex left from an earlier term',
  fix: 'Assign state.nextIndex[peer] and state.matchIndex[peer] for every name in ctx.peers, without ??= or any other condition. Loop with for…of, because for…in gives array positions instead of names.',
  step: 1,
};
