import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-START-RESETS',
  title: 'the start event resets the term, the vote or the log, which have just been read from disk',
  fix: 'Set the initial values in fresh. The start event also comes after each restart, so it must leave the durable fields alone.',
  step: 3,
};
