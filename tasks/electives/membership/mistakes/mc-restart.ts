import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-RESTART',
  title: 'after a restart, a configuration in the log is ignored',
  fix: 'Search the log in every call, also at startup. The log survives a restart, and its latest configuration applies at once.',
  step: 1,
};
