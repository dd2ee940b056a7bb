import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-REPLACED-REPLY',
  title: "a client whose entry was replaced gets no reply, or another error than 'unknown'",
  fix: "Reply { ok: false, error: 'unknown' } to a waiter with the same index but another term. Once you have removed it, onSteppedDown can't answer it.",
  step: 5,
  affects: ['onApplied'],
};
