import type { Evidence, Mistake } from '#mistake';

/** Metrics for which a constant value is suspicious. The others are small counts, which may be equal by chance. */
const varyingMetrics: readonly unknown[] = [
  'steady.messagesPerCommand',
  'steady.bytesPerCommand',
  'steady.roundTripsToCommit',
  'change.messages',
  'change.entriesCarried',
  'change.msToNewCommit',
];

/**
 * Whether the learner's report gives one of these metrics the same nonzero value in runs that differ. `rows` returns
 * the failed test cases.
 */
const hasConstantMetric = ({ rows }: Evidence): boolean =>
  rows({ kind: 'constant-samples', details: { startsAtZero: false } }).some(({ details: { metric } }) =>
    varyingMetrics.includes(metric),
  );

/** Whether `measure` gets only one metric wrong, and gives it one nonzero value per stack in traces that differ. */
function measuresConstant({ rows }: Evidence): boolean {
  // A formula has another value for the large backlog, which has more servers.
  const wrongMetrics = rows({ kind: 'wrong-metric', withoutTag: 'large-backlog' }).map(({ details }) => details);
  const countDistinct = (...keys: readonly string[]): number =>
    new Set(wrongMetrics.map((details) => JSON.stringify(keys.map((key) => details[key])))).size;
  return (
    wrongMetrics.length >= 3 &&
    wrongMetrics.every(
      ({ metric, reported }) => varyingMetrics.includes(metric) && Number.isFinite(reported) && reported !== 0,
    ) &&
    countDistinct('stack', 'metric', 'reported') === countDistinct('stack') &&
    countDistinct('stack', 'correct') > countDistinct('stack')
  );
}

/** Whether a known wrong way of counting explains every wrong metric, even that of the large backlog. */
const matchesKnownMiscount = ({ rows }: Evidence): boolean =>
  rows({ kind: 'wrong-metric', tag: 'large-backlog' }).length > 0 &&
  rows({ kind: 'wrong-metric' }).every(
    ({ details: { countingErrors } }) => Array.isArray(countingErrors) && countingErrors.length > 0,
  );

export const mistake: Mistake = {
  id: 'L15-HARDCODED',
  step: 3,
  title: 'a number in the report is hard-coded instead of measured',
  symptom:
    'The report looks right, but one of its numbers never changes. It stays the same with other seeds, lost ' +
    'messages or repeated elections.',
  why: 'Papers give formulas: two messages per follower, one round trip. They hold for the best case, but your report is about the runs that you made.',
  fix: 'Compute each number from the messages and commits of its phase. Use a formula only to notice when the measurement differs.',
  hints: [
    'Two runs of the same stack differ only in their seeds. Which of your numbers differ between them, and which should?',
    'A report must contain measurements of the system that actually ran. A formula only predicts them (compare ' +
      'Howard & Mortier 2020).',
    "Compute every number from the messages and commits of the run that it describes. If you can write a number down before the run, you haven't measured it.",
  ],
  source: 'Howard & Mortier 2020',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a metric has the same value in every run, although the runs differ',
      seen: (evidence) => measuresConstant(evidence) || hasConstantMetric(evidence),
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the report contains results that come from no lab run',
      seen: ({ rows }) => rows({ kind: 'invented-run' }).length > 0,
    },
    {
      kind: 'test',
      weight: -3,
      says: 'the numbers come from the traces, but do not follow the definitions',
      seen: matchesKnownMiscount,
    },
  ],
};
