import { beforeAll, describe, expect, test } from 'vitest';
import { runAndObserve } from '../../../testing/harness/stacks.ts';
import { runComparison } from '../../../../solutions/task-15-raft-vs-multi-paxos/comparison.ts';
import type { Lab } from '../lab.ts';
import type { ComparisonOptions, Figure, MetricName, Report, StackReport } from '../report.ts';
import { relationBetween } from './check-claims.ts';
import { specKey, type ParsedTrace } from './parse-trace.ts';
import { findReportProblems } from './judge-report.ts';
import type { Problem } from './report-problem.ts';
import { reportLines } from './report-lines.ts';
import { messageOf } from '../../../harness/suite/problem.ts';
import { findShapeError } from './report-shape.ts';
import { readSpec } from './spec.ts';

const options: ComparisonOptions = {
  n: 3,
  workload: { entries: 5, everyMs: 60 },
  faults: { loss: 0.05, uncommitted: 3 },
  seeds: [1, 2, 3, 4],
};
const completedRuns = new Map<string, ParsedTrace>();

const lab: Lab = {
  run: async (request) => {
    const parsed = await runAndObserve(request);
    completedRuns.set(specKey(parsed.trace.spec), parsed);
    return parsed.trace;
  },
};

let correctReport: Report;
beforeAll(async () => {
  correctReport = await runComparison(options, lab);
});

/** Returns the correct report with some of Raft's fields replaced. */
const raftWith = (change: (raft: StackReport) => Partial<StackReport>): Report => ({
  ...correctReport,
  stacks: { ...correctReport.stacks, raft: { ...correctReport.stacks.raft, ...change(correctReport.stacks.raft) } },
});

const figureWith = (name: MetricName, change: (figure: Figure) => Partial<Figure>): Report =>
  raftWith(({ metrics }) => ({ metrics: { ...metrics, [name]: { ...metrics[name], ...change(metrics[name]) } } }));

const problemsIn = (report: Report): readonly Pick<Problem, 'aspect' | 'name' | 'got'>[] =>
  findReportProblems(report, options, completedRuns).map(({ aspect, name, got }) => ({ aspect, name, got }));

const samplesOf = (name: MetricName, measure: (parsed: ParsedTrace) => number): Report => {
  const samples = correctReport.stacks.raft.runs.map((run) => measure(completedRuns.get(specKey(run)) as ParsedTrace));
  return figureWith(name, () => ({
    samples,
    value: samples.reduce((sum, sample) => sum + sample, 0) / samples.length,
    spread: [Math.min(...samples), Math.max(...samples)],
  }));
};

describe('report validation', () => {
  test("accepts the reference's report", () => {
    expect([findShapeError(correctReport), problemsIn(correctReport)]).toEqual([undefined, []]);
  });

  test('requires a spread for a mean but not for a median', () => {
    const median = figureWith('change.messages', ({ samples }) => {
      const [, lower = 0, upper = 0] = [...samples].sort((a, b) => a - b);
      return { by: 'median', value: (lower + upper) / 2 };
    });
    expect(problemsIn(median)).toEqual([]);
    const { spread: _spread, ...bare } = correctReport.stacks.raft.metrics['change.messages'];
    expect(problemsIn(raftWith(({ metrics }) => ({ metrics: { ...metrics, 'change.messages': bare } })))).toEqual([
      { aspect: 'figures', name: 'change.messages of Raft', got: 'a mean without its spread' },
    ]);
  });

  test('requires real runs, every seed, and equal conditions for both stacks', () => {
    const tuned = raftWith(({ runs }) => ({
      runs: runs.map((run, i) => (i === 1 ? { ...run, tuning: { ...run.tuning, batch: 4 } } : run)),
    }));
    expect(problemsIn(tuned).filter(({ aspect }) => aspect === 'runs')).toEqual([
      {
        aspect: 'runs',
        name: 'runs of Raft',
        got: expect.stringMatching(/^a run that lab.run did not return for this stack: .*"batch":4/) as string,
      },
      { aspect: 'runs', name: 'conditions of the two stacks', got: 'batch 4 for Raft, 1 for Multi-Paxos' },
    ]);
    const oneSeed = raftWith(({ runs }) => ({ runs: runs.map(() => runs[0] as (typeof runs)[0]) }));
    expect(problemsIn(oneSeed)).toContainEqual({
      aspect: 'runs',
      name: "seeds of Raft's runs",
      got: '1 of 4 seeds; no run with seed 2, 3, 4',
    });
  });

  test('names the counting error when one explains every sample', () => {
    const withHeartbeats = samplesOf(
      'steady.messagesPerCommand',
      ({ messages, steady }) =>
        messages.filter(({ index, kind }) => index >= steady.from && index < steady.to && kind !== 'election').length /
        5,
    );
    expect(problemsIn(withHeartbeats)[0]).toMatchObject({
      aspect: 'steady',
      name: 'steady.messagesPerCommand of Raft',
      got: expect.stringMatching(/\(includes heartbeats\)$/) as string,
    });
    const electionOnly = samplesOf(
      'change.messages',
      ({ messages, change }) =>
        messages.filter(({ index, kind }) => index >= change.from && index < change.to && kind === 'election').length,
    );
    expect(problemsIn(electionOnly)[0]?.got).toMatch(
      /\((counts only election messages|counted only until a leader was elected)\)$/,
    );
    expect(problemsIn(samplesOf('change.messages', ({ trace: { spec } }) => 2 * 3 * (spec.n - 1)))[0]?.got).toMatch(
      /\(assumes one message per entry\)$/,
    );
    expect(problemsIn(samplesOf('change.msToNewCommit', () => 250))[0]?.got).toMatch(
      /\(the same number for every run, although the runs differ\)$/,
    );
    expect(problemsIn(samplesOf('change.msToNewCommit', ({ trace }) => 7 + trace.events.length))[0]?.got).toMatch(
      /^[\d, ]+$/,
    );
  });

  test("checks a figure's value and spread against its samples", () => {
    const first = figureWith('change.msToNewCommit', ({ samples }) => ({ value: samples[0] ?? 0 }));
    expect(problemsIn(first)[0]).toMatchObject({
      aspect: 'figures',
      got: expect.stringMatching(/\(the value of the first run\)$/) as string,
    });
    expect(problemsIn(figureWith('change.msToNewCommit', () => ({ spread: [0, 9999] })))[0]?.got).toBe(
      'spread 0 to 9999',
    );
  });

  test('checks proxy counts and requires claims about them to be marked as proxies', () => {
    expect(problemsIn(raftWith(({ proxies }) => ({ proxies: { ...proxies, handlers: 99 } })))[0]).toEqual({
      aspect: 'proxies',
      name: 'handlers of Raft',
      got: '99',
    });
    const claims = correctReport.claims.map((claim) => (claim.isProxy ? { ...claim, isProxy: false } : claim));
    expect(problemsIn({ ...correctReport, claims }).map(({ got }) => got)).toEqual([
      'isProxy false',
      'isProxy false',
      'isProxy false',
    ]);
  });

  test('requires claims to cover both phases, be unique per metric, and hold in every run', () => {
    const claims = correctReport.claims.filter(({ metric }) => metric.startsWith('change.'));
    expect(problemsIn({ ...correctReport, claims })).toEqual([
      { aspect: 'claims', name: 'claims about steady metrics', got: 'none' },
    ]);
    expect(
      problemsIn({ ...correctReport, claims: [...correctReport.claims, ...correctReport.claims.slice(0, 1)] })[0]?.got,
    ).toBe('more than one claim');
    const wrong = correctReport.claims.map((claim) =>
      claim.metric === 'change.entriesRestamped' ? { ...claim, raftIs: 'more' as const } : claim,
    );
    expect(problemsIn({ ...correctReport, claims: wrong })[0]?.got).toBe("raftIs 'more'");
    expect([
      relationBetween([1, 2], [2, 3]),
      relationBetween([1, 3], [2, 2]),
      relationBetween([1, 1], [1, 1]),
      relationBetween([1, 2], [1, 1]),
    ]).toEqual(['less', 'mixed', 'same', 'mixed']);
  });

  test('rejects a malformed report', () => {
    const { claims } = correctReport;
    const invalid: readonly [unknown, RegExp][] = [
      [null, /not an object/],
      [{ stacks: {} }, /raft'\] is not an object/],
      [{ ...correctReport, claims: 'none' }, /claims is not a list/],
      [{ ...correctReport, claims: [{ ...claims[0], metric: 'speed' }] }, /not one of the report's metrics: "speed"/],
      [{ ...correctReport, claims: [{ ...claims[0], text: ' ' }] }, /text must be a non-empty string/],
      [raftWith(() => ({ runs: [] })), /runs is not a non-empty list/],
      [figureWith('change.messages', () => ({ samples: [NaN] })), /samples is not a list of numbers/],
      [figureWith('change.messages', () => ({ by: 'mode' as 'mean' })), /neither 'mean' nor 'median'/],
    ];
    for (const [report, pattern] of invalid) expect(messageOf(findShapeError(report) ?? '')).toMatch(pattern);
  });

  test('prints the recount next to each reported figure', () => {
    const lines = reportLines(correctReport, completedRuns);
    expect(lines[0]?.trim().split(/ {2,}/)).toEqual(['Raft', 'recount', 'Multi-Paxos', 'recount']);
    expect(lines.find((line) => line.startsWith('change.entriesRestamped'))).toMatch(
      / {2}mean 0 \(0 to 0\) {2,}mean 0 \(0 to 0\) {2,}mean 3 \(3 to 3\) {2,}mean 3 \(3 to 3\)$/,
    );
  });
});

test('fills in default tuning and rejects invalid run requests', () => {
  const request = {
    stack: 'raft',
    n: 3,
    workload: { entries: 5, everyMs: 60 },
    faults: { loss: 0, uncommitted: 3 },
    seed: 1,
  };
  expect(readSpec(request)).toEqual({ ...request, tuning: { batch: 1, patience: 1, delayMs: 10, writeMs: 2 } });
  for (const [invalid, pattern] of [
    [undefined, /run spec must be an object/],
    [{ ...request, stack: 'zab' }, /stack must be 'raft' or 'multi-paxos'; got "zab"/],
    [{ ...request, n: 2.5 }, /n must be a whole number from 3 to 9; got 2.5/],
    [{ ...request, workload: null }, /workload.entries must be/],
    [{ ...request, tuning: { patience: '2' } }, /tuning.patience must be a number from 0.5 to 4/],
    [{ ...request, tuning: 7, seed: -1 }, /seed must be/],
  ] as const) {
    expect(readSpec(invalid)).toMatch(pattern);
  }
});
