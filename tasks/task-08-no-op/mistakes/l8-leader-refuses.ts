import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-LEADER-REFUSES',
  title: 'the leader refuses reads, even when its no-op is committed',
  fix: "Check the spelling of the role, 'leader'. If you also compare indices, note that the entry at commitIndex is itself committed: use >=, and don't subtract 1.",
  step: 3,
};
