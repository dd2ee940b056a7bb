import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-RESTART-STALLS',
  title: 'after a restart, the validator does not try its rules or does not start its timeouts again',
  fix: 'End onStart by trying the rules and starting the timeouts that are due, in every step. A crash erases all timeouts, so record the started ones in state.own, not in state.signed.',
  step: 7,
  affects: ['onStart'],
};
