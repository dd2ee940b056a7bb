import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-ENTRY-BEFORE',
  title: 'the consistency check looks at the entry before prevLogIndex',
  fix: 'ctx.log.termAt takes a log index, which starts at 1. Pass it prevLogIndex unchanged.',
  step: 1,
};
