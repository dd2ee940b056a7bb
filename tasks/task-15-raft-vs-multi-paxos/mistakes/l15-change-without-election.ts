import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-CHANGE-WITHOUT-ELECTION',
  title: 'entriesCarried leaves out the entries in election messages',
  fix: 'Count the entries in every message that is not a heartbeat. entriesInElections is a part of entriesCarried.',
  step: 4,
};
