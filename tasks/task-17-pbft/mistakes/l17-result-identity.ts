import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-RESULT-IDENTITY',
  title: 'two equal results do not match if they are objects',
  fix: 'Compare results with isEqual from #harness. With ===, two objects are never equal, and their JSON text depends on the order of their keys.',
  step: 5,
};
