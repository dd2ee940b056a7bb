// Runs the learner's whole comparison on simulated Raft and Multi-Paxos clusters. Each test looks at one aspect of the
// report (`looksAt`), which must agree with what the grader itself counts in the same runs.

import { compare, comparisonRules, test } from '#harness/suite';
import { defaultOptions, shortRun } from './scenarios.ts';

test('runs Raft and Multi-Paxos with the same seeds and conditions', async () => {
  // Both stacks must run with every seed, under the conditions in the options.
  await compare({
    ...defaultOptions,
    name: 'a few entries, followed by a leader change',
    rule: comparisonRules.fairness,
    looksAt: ['runs'],
  });
  // Code that counts seeds up from the first one, instead of reading the list, would pass the run above.
  await compare({
    ...defaultOptions,
    name: 'the seeds are not consecutive and come in descending order',
    rule: comparisonRules.fairness,
    looksAt: ['runs'],
    seedOffsets: [4, 1],
  });
});

test('reports the metrics of the steady phase in simulated runs', () =>
  compare({
    name: 'long pauses between the entries',
    rule: comparisonRules.steady,
    looksAt: ['steady'],
    n: [4, 5],
    workload: { entries: 7, everyMs: 130 },
    loss: 0.08,
    uncommitted: [1, 4],
    seeds: 5,
  }));

test('reports the metrics of the leader change in simulated runs', () =>
  compare({ ...shortRun, rule: comparisonRules.change, looksAt: ['change'] }));

test('measures a leader change with many uncommitted entries', () =>
  compare({
    name: 'a leader change with many uncommitted entries',
    rule: comparisonRules.change,
    looksAt: ['change'],
    n: [5, 6],
    workload: { entries: 3, everyMs: 40 },
    loss: 0.1,
    uncommitted: [9, 14],
    seeds: 4,
  }));

test("computes each metric's mean or median from all runs", async () => {
  // The runs differ, so a figure that is taken from just one of them is unlikely to be right.
  await compare({
    ...defaultOptions,
    name: 'a few entries, followed by a leader change',
    rule: comparisonRules.summary,
    looksAt: ['figures'],
  });
  // The same with a shorter steady phase and more uncommitted entries.
  await compare({ ...shortRun, rule: comparisonRules.summary, looksAt: ['figures'] });
  // Samples with one and two digits give a different median if sorted as strings.
  await compare({
    ...shortRun,
    name: 'a leader change with about ten uncommitted entries',
    rule: comparisonRules.summary,
    looksAt: ['figures'],
    workload: { entries: 2, everyMs: 40 },
    uncommitted: [7, 12],
    seeds: 5,
  });
});

test('makes only claims that the measurements support', () =>
  compare({
    ...defaultOptions,
    name: 'a few entries, followed by a leader change',
    rule: comparisonRules.claims,
    looksAt: ['claims'],
  }));

test('claims a difference only if it holds for every seed', async () => {
  // Six runs with message loss, in which a metric need not favour the same stack every time.
  await compare({ ...shortRun, rule: comparisonRules.claims, looksAt: ['claims'] });
  // With only two runs, the stacks often tie in one of them.
  await compare({
    ...shortRun,
    name: 'two runs with no uncommitted entries',
    rule: comparisonRules.claims,
    looksAt: ['claims'],
    workload: { entries: 2, everyMs: 40 },
    uncommitted: [0, 0],
    seeds: 2,
  });
  // With the reference stacks and seed 1, roundTripsToCommit differs by less than 0.003, once in each direction.
  for (const everyMs of [30, 47])
    await compare({
      name: `one run with 30 entries, one every ${everyMs} ms`,
      rule: comparisonRules.claims,
      looksAt: ['claims'],
      n: [3],
      workload: { entries: 30, everyMs },
      loss: 0,
      uncommitted: [0, 0],
      seeds: 1,
      seedOffsets: [0],
    });
});

test('reports the complexity proxies and labels them as proxies', async () => {
  // A proxy, such as the number of message types, measures understandability only indirectly.
  await compare({
    ...defaultOptions,
    name: 'a few entries, followed by a leader change',
    rule: comparisonRules.proxies,
    looksAt: ['proxies'],
  });
  // The lesson states these conditions, and quotes the reference's figures.
  await compare({
    name: 'the scorecard',
    options: {
      n: 5,
      workload: { entries: 10, everyMs: 70 },
      faults: { loss: 0, uncommitted: 8 },
      seeds: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10],
    },
    measures: [
      { label: 'Steady: messages per command', metric: 'steady.messagesPerCommand' },
      { label: 'Steady: round trips to commit', metric: 'steady.roundTripsToCommit' },
      { label: 'Leader change: messages', metric: 'change.messages' },
      { label: 'Leader change: entries carried', metric: 'change.entriesCarried' },
      { label: 'Leader change: entries re-stamped', metric: 'change.entriesRestamped' },
      { label: 'Leader change: elections tried', metric: 'change.electionsTried' },
      { label: 'Leader change: time to new commit', unit: 'ms', metric: 'change.msToNewCommit' },
    ],
  });
});
