import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-QUIET',
  title: 'a cas that finds another value reports success',
  fix: 'Return { ok: false, error } when the values differ. ok tells the client whether its value was stored.',
  step: 1,
};
