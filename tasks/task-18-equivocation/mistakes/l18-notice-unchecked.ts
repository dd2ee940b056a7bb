import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-NOTICE-UNCHECKED',
  title: 'the evidence in a notice is kept without being checked in full',
  fix: 'In onMessage, keep the evidence of a notice only if verifyEvidence returns true. The sender of a notice may be Byzantine.',
  step: 5,
  affects: ['onMessage'],
};
