import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-REPORTS-NOOP',
  title: 'ctx.apply gets the no-op instead of the original entry when a command is skipped',
  fix: 'Pass the no-op only to ctx.execute. Give ctx.apply the entry as it is in the log, and never change that entry.',
  step: 3,
};
