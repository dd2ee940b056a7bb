import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-TOO-FEW-FAULTS',
  title: 'maxFaults is one too low for some cluster sizes, such as n = 3f + 1',
  fix: 'Subtract one from n before you divide by three, and then round down. Four replicas already tolerate one fault.',
  step: 1,
};
