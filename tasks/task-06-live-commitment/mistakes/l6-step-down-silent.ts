import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-STEP-DOWN-SILENT',
  title: 'waiting clients get no reply when the leader steps down',
  fix: "Reply { ok: false, error: 'unknown' } to every waiter, and only then empty state.waiting. This server may never apply their entries.",
  step: 4,
};
