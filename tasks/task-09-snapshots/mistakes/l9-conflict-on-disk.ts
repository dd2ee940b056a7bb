import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-CONFLICT-ON-DISK',
  title: 'a received snapshot is written while a conflicting log is still on disk, and a restart keeps that log',
  fix: 'Discard a conflicting log before you persist, so that one write stores both changes. With two writes, restore must compare the terms again and finish the job.',
  step: 7,
  affects: ['onInstallSnapshot', 'restore'],
};
