import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-RESULT-VALUE',
  title: 'a put, delete or cas returns a value other than null',
  fix: 'Return { ok: true, value: null } from every successful command, except from a get that finds its key.',
  step: 1,
};
