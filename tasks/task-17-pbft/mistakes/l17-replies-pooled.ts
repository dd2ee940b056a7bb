import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-REPLIES-POOLED',
  title: 'the client counts all replies together, instead of only those with the same result',
  fix: 'Count only the replicas whose result equals this one, compared with isEqual. Among f + 1 different answers, the one that you return may be false.',
  step: 5,
};
