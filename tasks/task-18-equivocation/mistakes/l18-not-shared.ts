import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-NOT-SHARED',
  title: "the other replicas don't get the signed pre-prepare as soon as a backup has accepted it",
  fix: "For a prepare, return [accepted] from toEmbed, unchanged: only the primary's signature proves what it proposed. A commit is too late, because none may be sent when the votes are split.",
  step: 4,
  affects: ['toEmbed'],
};
