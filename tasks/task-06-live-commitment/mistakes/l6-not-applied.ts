import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-NOT-APPLIED',
  title: 'commitIndex rises, but the newly committed entries are not applied',
  fix: 'Store the new commitIndex first, and then call parts.channel.onCommitAdvanced. Do both wherever you commit: after a reply, and after your own write.',
  step: 3,
  affects: ['onReplicated', 'onDurable', 'propose', 'replicate'],
};
