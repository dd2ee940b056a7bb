import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-EARLIER-REMOVAL',
  title: 'a leader steps down only while it finishes a request, so it misses its removal from an earlier term',
  fix: 'In advanceChange, check for a committed configuration without ctx.id even if no change is recorded. The record ended with the earlier term, but the entry stayed in the log.',
  step: 4,
};
