import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-INSTALL-NO-PERSIST',
  title: 'a received snapshot is not on disk when the reply is sent',
  fix: 'Call ctx.persist() after you have set snapshot, log and lastDiscardedIndex, whether or not the term has changed. The leader counts these entries as stored.',
  step: 6,
  affects: ['onInstallSnapshot'],
};
