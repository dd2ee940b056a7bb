import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-REPLACED-DROPPED',
  title: 'the waiter of a replaced entry is removed from state.waiting without a reply',
  fix: "Reply { ok: false, error: 'unknown' } to a waiter with the same index but another term. Once it is removed, nothing else will answer it.",
  step: 2,
};
