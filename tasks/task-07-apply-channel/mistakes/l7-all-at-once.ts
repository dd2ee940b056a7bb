import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-ALL-AT-ONCE',
  title: 'the next command starts before the previous one has finished',
  fix: 'Await each ctx.execute inside one while loop. forEach, map and Promise.all start all commands together, and they may finish in any order.',
  step: 1,
  affects: ['onCommitAdvanced'],
};
