import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-PREPARE-NAME',
  title: 'the prepare names the primary as its replica, instead of the backup that votes',
  fix: 'Set replica to ctx.id. Other replicas count a vote only if the replica that it names has signed it.',
  step: 2,
};
