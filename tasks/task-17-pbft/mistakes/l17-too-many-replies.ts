import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-TOO-MANY-REPLIES',
  title: 'the client waits for more than f + 1 matching replies',
  fix: 'Return the result as soon as state.config.f + 1 replicas have sent it, including this reply. One of them must be correct.',
  step: 5,
};
