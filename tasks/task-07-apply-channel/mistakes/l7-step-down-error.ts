import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-STEP-DOWN-ERROR',
  title: "on a step-down, waiters get an error other than 'unknown'",
  fix: "Reply with exactly { ok: false, error: 'unknown' }. Any other error says that the command failed, but the next leader may still commit it.",
  step: 2,
};
