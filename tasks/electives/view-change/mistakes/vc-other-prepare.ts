import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-OTHER-PREPARE',
  title: "a prepare counts although its view, seq or digest differs from the pre-prepare's",
  fix: 'Compare all three fields before you count a prepare. Otherwise a faulty replica can reuse real prepares that were meant for something else.',
  step: 2,
};
