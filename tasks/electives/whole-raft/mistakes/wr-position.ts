import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-POSITION',
  title:
    'after a snapshot has shortened the log, a position in the array, or its length, is still taken for a log index',
  fix: "Add the snapshot's last index wherever you use the log's length, and subtract it wherever you look up an entry. Two small helpers keep this in one place.",
  step: 5,
};
