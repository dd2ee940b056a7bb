import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-NO-TRUNC',
  title: 'new entries are appended at the end of the log, without deleting the entries that they replace',
  fix: 'Call ctx.log.truncateFrom with the index at which the first new entry belongs, and then append. append always adds after your last entry.',
  step: 2,
};
