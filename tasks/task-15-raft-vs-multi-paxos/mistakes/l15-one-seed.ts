import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ONE-SEED',
  step: 5,
  title: 'the report is based on a single run',
  symptom: 'With another seed, the other stack wins.',
  why:
    'A deterministic simulation gives the same result every time, which feels like proof. But one seed tests ' +
    'only one schedule.',
  hints: [
    'Which seeds does your code run, and which of those runs does each part of your report use? Could another seed give a different result?',
    "Election times depend on randomised timeouts, so a single one says little. Raft's own evaluation shows distributions over a thousand elections each (Raft §9.3).",
    'Run each stack with every seed in the options. Wherever you summarise or compare results, use all the runs, not just the first.',
  ],
  source: 'Raft §9.3',
};
