import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-READ-BEFORE-NOOP',
  title: 'a new leader answers a read without a log entry before it has committed an entry of its own term',
  fix: 'Wait until parts.noop.canServeRead is true before you save commitIndex. Until then, commitIndex may miss writes that an earlier leader completed.',
  step: 6,
  affects: ['onRequest'],
};
