import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-READ-VALUE',
  title: 'read_ok does not carry the value that the state machine returned',
  fix: "Return { type: 'read_ok', value: outcome.value }. The outcome itself is only a wrapper around that value.",
  step: 3,
};
