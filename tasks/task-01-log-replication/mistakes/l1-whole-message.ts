import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-WHOLE-MESSAGE',
  title: "the new entry does not hold the client's command itself",
  fix: 'Store message.command in the entry, not the whole message.',
  step: 3,
};
