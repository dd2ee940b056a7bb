import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-UNEVEN-GROUPS',
  title: 'the correct replicas are not divided into two separate, nearly equal groups, so one request gets no quorum',
  fix: 'Give x to one half of the correct replicas, and y to the other half. Each half then forms a quorum together with the faulty replicas.',
  step: 3,
};
