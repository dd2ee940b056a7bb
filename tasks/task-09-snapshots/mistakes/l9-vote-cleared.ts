import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-VOTE-CLEARED',
  title: 'a snapshot clears votedFor although the term stays the same',
  fix: "Clear votedFor only if the message's term is strictly higher. Otherwise this server could vote twice in one term.",
  step: 6,
};
