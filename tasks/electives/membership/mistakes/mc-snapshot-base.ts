import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-SNAPSHOT-BASE',
  title: 'a new snapshot keeps the old baseConfiguration, although the applied entries hold a later one',
  fix: 'Search the log backwards from state.lastApplied first. Once those entries are discarded, only the snapshot can tell who the members are.',
  step: 1,
};
