import type { Evidence, Mistake } from '#mistake';

/**
 * Whether every wrong claim in the learner's report holds for the first run, and at least one doesn't hold for the
 * averages.
 */
const basesClaimsOnFirstRun = ({ rows }: Evidence): boolean => {
  const claims = rows({ kind: 'wrong-claim' });
  return (
    claims.every(({ details: { fitsFirstRun } }) => fitsFirstRun === true) &&
    claims.some(({ details: { fitsAverages } }) => fitsAverages === false)
  );
};

/** Whether every wrong summary figure equals the first run's value. */
const basesFiguresOnFirstRun = ({ rows }: Evidence): boolean => {
  const figures = rows({ test: 'sums up all of the runs' });
  return figures.length > 0 && figures.every(({ details: { isOfFirstRun } }) => isOfFirstRun === true);
};

export const mistake: Mistake = {
  id: 'L15-ONE-SEED',
  title: 'one run stands for all',
  symptom: 'You run it again with another seed, and the other stack wins.',
  why: 'A simulation that gives the same result twice feels like proof. But it proves something about one schedule only.',
  fix: 'Run every seed with both stacks. Report each run’s number, summarise over all runs, and claim only what holds in each of them. Where it doesn’t, say that it depends.',
  hints: [
    'How long does it take until the second leader has committed something: in your fastest run, and in the slowest?',
    'Election times depend on randomised timeouts, so a single one says little. Raft’s own evaluation shows distributions over a thousand elections each (Raft §9.3).',
    'Run each stack with every seed in the options. Compute a figure’s value from all samples, and a claim’s relation from all pairs of runs.',
  ],
  source: 'Raft §9.3',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'only one of the seeds was run',
      seen: ({ rows }) => rows({ kind: 'missing-seeds', details: { used: 1 } }).length > 0,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'what the report says of all runs is true of the first',
      seen: (evidence) => basesClaimsOnFirstRun(evidence) || basesFiguresOnFirstRun(evidence),
    },
  ],
};
