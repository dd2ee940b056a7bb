import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-FETCH-AS-HEARTBEAT',
  title: 'an InstallSnapshot or a catchUp counts as a heartbeat',
  fix: 'Recognize these two by their requestType, and return replication. They have no entries, but one replaces entries and the other fetches them.',
  step: 1,
};
