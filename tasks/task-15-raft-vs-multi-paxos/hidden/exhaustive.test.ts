// Runs the learner's comparison for each combination of three cluster sizes and three numbers of uncommitted entries.
// The runs, and the metrics of both phases, must agree with the grader's own count.

import { compare, comparisonRules, test } from '#harness/suite';

test('measures different cluster sizes and numbers of uncommitted entries', async () => {
  for (const n of [3, 4, 5]) {
    for (const u of [0, 1, 4]) {
      await compare({
        name: `${n} servers, ${u} uncommitted entries`,
        rule: comparisonRules.change,
        looksAt: ['runs', 'steady', 'change'],
        n: [n],
        workload: { entries: 2, everyMs: 40 },
        loss: 0.05,
        uncommitted: [u, u],
        seeds: 1,
      });
    }
  }
});
