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
  const figures = rows({ test: "computes each metric's mean or median from all runs" });
  return figures.length > 0 && figures.every(({ details: { isOfFirstRun } }) => isOfFirstRun === true);
};

export const mistake: Mistake = {
  id: 'L15-ONE-SEED',
  step: 5,
  title: 'the report is based on a single run',
  symptom: 'With another seed, the other stack wins.',
  why:
    'A deterministic simulation gives the same result every time, which feels like proof. But one seed tests ' +
    'only one schedule.',
  fix: 'Run every seed with both stacks, and base everything in the report on all the runs.',
  hints: [
    'Which seeds does your code run, and which of those runs does each part of your report use? Could another seed give a different result?',
    "Election times depend on randomised timeouts, so a single one says little. Raft's own evaluation shows distributions over a thousand elections each (Raft §9.3).",
    'Run each stack with every seed in the options. Wherever you summarise or compare results, use all the runs, not just the first.',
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
      says: "the report's claims or summary figures match the first run, but not all runs",
      seen: (evidence) => basesClaimsOnFirstRun(evidence) || basesFiguresOnFirstRun(evidence),
    },
  ],
};
