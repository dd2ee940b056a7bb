import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-SPLIT-WITNESS',
  title: 'the verdict is right, but split is not two quorums of Q replicas that share only the faulty ones, at most f',
  fix: 'Take the first Q and the last Q replicas, which overlap least. List as faulty exactly the replicas that are in both, which may be none.',
  step: 2,
};
