import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-SENDS-AFTER-REPLY',
  title: 'the server sends entries after a reply with a higher term has made it step down',
  fix: "Check state.role after takeReply has finished, and return unless it is still 'leader'. A check before takeReply can't see that step-down.",
  step: 3,
  affects: ['onReplicated'],
};
