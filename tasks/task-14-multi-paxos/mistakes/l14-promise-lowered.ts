import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-PROMISE-LOWERED',
  title: 'a lower ballot overwrites promised',
  fix: 'In onBallot, set promised only if it is null or lower than n. The node also passes on the ballots of late nacks and heartbeats.',
  step: 2,
};
