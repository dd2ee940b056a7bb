import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-STEP-DOWN-SILENT',
  title: 'waiting clients get no reply when the leader steps down',
  fix: "In onSteppedDown, reply { ok: false, error: 'unknown' } to every waiter, and only then empty state.waiting. This server may never apply their entries.",
  step: 2,
};
