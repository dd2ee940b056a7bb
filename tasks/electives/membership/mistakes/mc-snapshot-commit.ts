import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-SNAPSHOT-COMMIT',
  title: "a snapshot's configuration is taken as of commitIndex, instead of lastApplied",
  fix: 'Search backwards from state.lastApplied. The snapshot ends there, and a configuration that is committed but not applied stays in the log.',
  step: 1,
};
