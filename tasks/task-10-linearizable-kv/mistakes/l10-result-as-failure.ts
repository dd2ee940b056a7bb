import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-RESULT-AS-FAILURE',
  title: 'errors 20 and 22 are not returned as ok, although the operation was executed',
  fix: "Return { type: 'ok', result: reply } for these two errors, and don't retry. They are results: they tell the client something about the key.",
  step: 4,
  affects: ['perform'],
};
