import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-INDEX-START',
  title: 'a new store does not expect entry 1 first',
  fix: "Start the store's lastApplied at 0 in newMachine, and require index to be lastApplied + 1. Keep that number in the store, so that a restart resets it.",
  step: 1,
};
