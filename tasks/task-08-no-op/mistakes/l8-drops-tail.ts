import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-DROPS-TAIL',
  title: 'a new leader removes entries from its log when it appends the no-op',
  fix: "Append after the last entry, and keep all others. An entry beyond this server's commitIndex may already be committed.",
  step: 1,
};
