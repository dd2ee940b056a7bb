import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-UNFAIR',
  step: 5,
  title: 'the two stacks run under different conditions',
  symptom:
    'One stack wins clearly, but only that stack has batching, shorter timeouts, a faster disk or a better ' +
    'network.',
  why:
    'It is natural to give each stack the settings that suit it, or to tune them at different times. Then the ' +
    'report compares the settings instead of the protocols.',
  hints: [
    'Swap the settings of the two stacks. Does the same stack still win?',
    'To compare two algorithms, keep everything else the same. A supposed difference between Raft and Paxos is often one between two implementations and their settings (Howard & Mortier 2020).',
    'Pass the same `options` to benchmarkStack for both stacks. If you call lab.run yourself, change only `stack` and `seed`.',
  ],
  source: 'Howard & Mortier 2020',
  affects: ['runComparison'],
};
