import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-NOOP',
  title: 'a noop does not return a successful result',
  fix: "Give 'noop' a case of its own, which returns { ok: true, value: null }. It is a known operation, although it has no key.",
  step: 1,
};
