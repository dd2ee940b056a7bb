import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-RESULT-AS-TEXT',
  title: 'results of different types, such as 1 and "1", count as the same result',
  fix: "Compare results with isEqual from #harness. Don't use == or a result as a key, because both convert it.",
  step: 5,
};
