import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-ONE-VIEW',
  title: 'a replica that follows others stops below the highest view that f + 1 of them have reached',
  fix: 'Move straight to that view, even if it is several views ahead. No replica sends its VIEW-CHANGE again.',
  step: 4,
};
