import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-DECIDE-AS-HEARTBEAT',
  title: 'a decide message counts as a heartbeat even if it carries an entry',
  fix: 'Treat decide like AppendEntries: it is replication if requestHasEntries is true, and otherwise a heartbeat.',
  step: 1,
};
