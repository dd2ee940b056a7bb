import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-SILENT-STEP-DOWN',
  title: 'a leader whose own removal is committed steps down without first reporting success',
  fix: "Reply { ok: true } and delete the record before you step down. Otherwise the request ends as 'unknown', although the change is committed.",
  step: 4,
};
