import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-UNFAIR',
  title: 'the two stacks run under different conditions',
  symptom:
    'One stack wins clearly. It also has the batching, the shorter timeouts, the faster disk or the better network.',
  why: 'You gave each stack the settings that suit it, or tuned one long before the other. Published comparisons of consensus protocols do this all the time.',
  fix: 'Set up the conditions once, as one object, and pass it to every run. Two runs that you compare differ only in `stack`.',
  hints: [
    'Swap the names of the two stacks in your report. Does the same one still win?',
    'To compare two algorithms, keep everything else the same. A supposed difference between Raft and Paxos is often one between two implementations and their settings (Howard & Mortier 2020).',
    'Build the request for lab.run in one place, from the options and one tuning. Copy it for each run, and change only `stack` and `seed`.',
  ],
  source: 'Howard & Mortier 2020',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the runs that it compares differ in more than the stack',
      seen: ({ rows }) => rows({ kind: 'unequal-conditions', details: { beyondSeed: true } }).length > 0,
    },
  ],
};
