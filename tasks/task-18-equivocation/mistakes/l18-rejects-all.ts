import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-REJECTS-ALL',
  title: 'verifyEvidence rejects every pair of votes, even real evidence',
  fix: 'verifyEvidence must return true for two conflicting votes that one replica has signed. Check that each of its helpers and callbacks returns its result.',
  step: 2,
};
