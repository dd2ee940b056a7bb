import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-READS-AHEAD',
  title: 'an entry is read before it is committed, and that copy is applied although the entry was replaced',
  fix: 'Read each entry from the log just before you execute it. If you copy a batch, cut it at commitIndex.',
  step: 1,
};
