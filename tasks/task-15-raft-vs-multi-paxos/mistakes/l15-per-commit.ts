import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-PER-COMMIT',
  title: 'a metric per command is divided by the number of entries, although one entry can hold several commands',
  fix: 'Add up the commands of the commits, and divide the messages, the bytes and the heartbeats by that sum. Otherwise batching would seem to save nothing.',
  step: 3,
};
