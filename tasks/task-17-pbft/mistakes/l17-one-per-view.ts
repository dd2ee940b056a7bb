import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-ONE-PER-VIEW',
  title: 'after one pre-prepare, a backup also rejects those for other sequence numbers',
  fix: 'Keep a separate record for each sequence number. Only a second pre-prepare for the same slot must be rejected.',
  step: 2,
};
