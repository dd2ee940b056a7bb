import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-OLD-MEMBERS',
  title: 'a quorum is counted among the members of an earlier configuration',
  fix: 'Use state.configuration.servers. The latest configuration applies as soon as it is in the log.',
  step: 2,
};
