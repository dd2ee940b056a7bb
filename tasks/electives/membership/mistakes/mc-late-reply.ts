import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-LATE-REPLY',
  title: 'the reply waits until an entry after the configuration is committed',
  fix: "Reply as soon as state.commitIndex has reached the entry's index. No further entry may follow.",
  step: 3,
};
