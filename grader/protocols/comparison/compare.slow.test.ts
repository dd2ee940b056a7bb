import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { allReferenceParts, multiPaxosParts } from '../../testing/harness/reference-parts.ts';
import * as reference from '../../../solutions/task-15-raft-vs-multi-paxos/comparison.ts';
import type { Lab } from './lab.ts';
import type { ComparisonOptions } from './report.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { LearnerPart, SuiteBinding } from '../../harness/suite/binding.ts';
import type { Compared } from './compare.ts';
import { comparisonRules } from './rules.ts';

const file = fileURLToPath(import.meta.url);

const compared: Compared = {
  name: 'a small comparison',
  rule: comparisonRules.change,
  looksAt: ['runs', 'steady', 'change', 'figures', 'proxies', 'claims'],
  n: [3],
  workload: { entries: 2, everyMs: 40 },
  loss: 0.02,
  uncommitted: [1, 3],
  seeds: 2,
};

type RunComparison = (options: ComparisonOptions, lab: Lab) => unknown;

function bind(makeRun: () => RunComparison, binding: Partial<SuiteBinding> = {}) {
  return bindTo(() => ({ ...reference, runComparison: makeRun() }), file, {
    task: 'task-15-raft-vs-multi-paxos',
    part: 'comparison',
    exports: ['raft.kindOf', 'measure', 'runComparison'],
    references: Object.fromEntries(
      Object.entries({ ...referencesByTask }).map(([task, module]) => [
        task,
        () => Promise.resolve(module as unknown as LoadedModule),
      ]),
    ),
    ...binding,
  });
}

function run(
  makeRun: () => RunComparison = () => reference.runComparison,
  binding: Partial<SuiteBinding> = {},
): Promise<HiddenTestResult> & { readonly lines?: unknown } {
  const bound = bind(makeRun, binding);
  return bound.runTest(() => bound.compare(compared));
}

const { leader, follower, commitment, machine, election, live, channel, noop, snapshots } = allReferenceParts;
const store = await import('../../../solutions/task-10-linearizable-kv/linearizable-kv.ts');
const referencesByTask = {
  'task-01-log-replication': leader,
  'task-02-log-matching': follower,
  'task-03-commitment': commitment,
  'task-04-state-machine': machine,
  'task-05-election-restriction': election,
  'task-06-live-commitment': live,
  'task-07-apply-channel': channel,
  'task-08-no-op': noop,
  'task-09-snapshots': snapshots,
  'task-10-linearizable-kv': store,
  'task-11-paxos-prepare': multiPaxosParts.prepare,
  'task-14-multi-paxos': multiPaxosParts.replica,
  'task-15-raft-vs-multi-paxos': reference,
};

const withOwnParts = (parts: Readonly<Record<string, object>>): Partial<SuiteBinding> => ({
  own: Object.fromEntries(
    Object.entries(parts).map(([task, module]): [string, LearnerPart] => [
      task,
      { file, load: () => Promise.resolve(module as LoadedModule) },
    ]),
  ),
});

describe('compare, with measures', () => {
  const options = { n: 3, workload: compared.workload, faults: { loss: 0, uncommitted: 2 }, seeds: [1, 2] };
  const row = { label: 'Re-stamped', systems: ['Raft', 'Multi-Paxos'] };

  async function measure(runComparison: RunComparison) {
    const bound = bind(() => runComparison);
    const measures = [{ label: row.label, metric: 'change.entriesRestamped' }] as const;
    const { verdict } = await bound.runTest(() => bound.compare({ name: 'a scorecard', options, measures }));
    const end = bound.lines.at(-1);
    return { verdict, measurements: end?.kind === 'end' ? end.measurements : undefined };
  }

  test("shows the figures of the submission's report, not the grader's own", async () => {
    const { measurements } = await measure(async (...args) => {
      const report = await reference.runComparison(...args);
      return { ...report, stacks: { 'raft': report.stacks['multi-paxos'], 'multi-paxos': report.stacks.raft } };
    });
    expect(measurements).toEqual([{ ...row, value: 2, reference: 0, relation: 'more' }]);
  });

  test.each<[string, RunComparison]>([
    ['throws', () => Promise.reject(new Error('failed'))],
    ['returns a malformed report', () => ({ stacks: {} })],
  ])('passes without figures if the submission %s', async (_, runComparison) => {
    expect(await measure(runComparison)).toEqual({
      verdict: 'pass',
      measurements: [{ ...row, value: null, reference: null }],
    });
  });
});

describe('compare', () => {
  test('passes a correct report and counts its runs', async () => {
    expect(await run()).toMatchObject({ verdict: 'pass', runs: 4 });
  });

  test('emits the report in the transcript when a full transcript is requested', async () => {
    const bound = bindTo(() => reference as unknown as LoadedModule, file, {
      part: 'comparison',
      exports: [],
      options: { seeds: 1, firstSeed: 5, tell: 'whole' },
      references: Object.fromEntries(
        Object.entries(referencesByTask).map(([task, module]) => [
          task,
          () => Promise.resolve(module as unknown as LoadedModule),
        ]),
      ),
    });
    await bound.runTest(() => bound.compare(compared));
    const transcriptLine = bound.lines.find((line) => line.kind === 'transcript');
    // Replay asks for one seed, but a comparison still uses its own minimum number of seeds.
    expect(transcriptLine).toMatchObject({
      run: {
        during: 'a small comparison',
        events: 4,
        lines: expect.arrayContaining([expect.stringMatching(/^3 servers, 2 entries.* seeds 5, 6$/)]) as unknown,
      },
    });
  });

  test('reports each problem as a failed row', async () => {
    const { verdict, failure } = await run(
      () => async (options, lab) => reference.runComparison({ ...options, seeds: options.seeds.slice(0, 1) }, lab),
    );
    expect([verdict, failure?.rule?.id, failure?.rows?.map(({ name }) => name)]).toEqual([
      'fail',
      'CHANGE-COST',
      ["seeds of Raft's runs", "seeds of Multi-Paxos's runs"],
    ]);
  });

  test('fails code that throws, hangs, misuses the lab or returns no valid report', async () => {
    const cases: readonly [RunComparison, string, RegExp][] = [
      [() => Promise.reject(new TypeError('no')), 'learner-error', /The code threw TypeError: no/],
      [(_, lab) => lab.run({ n: 1 } as never), 'learner-error', /lab\.run: stack must be/],
      [() => new Promise(() => undefined), 'learner-error', /runComparison never finished/],
      [() => undefined, 'fail', /runComparison returned nothing/],
      [() => ({}), 'fail', /doesn't have the shape that the contract requires/],
      [() => Math.random(), 'learner-error', /Math\.random was called/],
      [(_, lab) => ({ lab }), 'learner-error', /only plain data/],
      [
        async ({ n, workload, faults }, lab) => {
          for (let seed = 1; seed < 200; seed++) await lab.run({ stack: 'raft', n, workload, faults, seed });
        },
        'fail',
        /more than 160 runs/,
      ],
    ];
    for (const [code, verdict, pattern] of cases) {
      const ended = await run(() => code);
      expect([ended.verdict, ended.failure?.summary]).toEqual([verdict, expect.stringMatching(pattern)]);
    }
  });

  test('allows a few extra seeds even at the maximum seed count', async () => {
    const withExtraSeeds = (): RunComparison => (options, lab) =>
      reference.runComparison({ ...options, seeds: [...options.seeds, 1, 2] }, lab);
    expect(await run(withExtraSeeds, { options: { seeds: 500, firstSeed: 5 } })).toMatchObject({
      verdict: 'pass',
      runs: 84,
    });
  });

  test('detects state retained between calls', async () => {
    const { failure } = await run(() => {
      instances++;
      const seed = instances;
      return async (options, lab) =>
        reference.runComparison({ ...options, seeds: [...options.seeds, 100 + seed] }, lab);
    });
    expect(failure?.finding).toBe('G-HIDDEN-STATE');
  });
});

let instances = 0;

describe("compare with the learner's own parts", () => {
  test('passes with a correct part that sends extra messages', async () => {
    const eager = {
      ...live,
      replicate: (...args: Parameters<NonNullable<typeof live>['replicate']>) => (
        live?.replicate(...args),
        live?.replicate(...args)
      ),
    };
    expect(await run(undefined, withOwnParts({ 'task-06-live-commitment': eager }))).toMatchObject({ verdict: 'pass' });
  });

  test('names the part that prevents a stack from running', async () => {
    const { failure } = await run(
      undefined,
      withOwnParts({
        'task-14-multi-paxos': { ...multiPaxosParts.replica, propose: () => undefined },
        'task-02-log-matching': follower,
      }),
    );
    expect(failure).toMatchObject({
      summary: expect.stringMatching(/^The Multi-Paxos stack made no progress.*: /) as string,
      finding: 'NO-PROGRESS',
      culprits: ['task-14-multi-paxos'],
    });
    const startElection = (): never => {
      throw new Error('never written');
    };
    const fifth = await run(
      undefined,
      withOwnParts({ 'task-05-election-restriction': { ...election, startElection } }),
    );
    expect(fifth.failure).toMatchObject({
      summary: 'The code threw Error: never written',
      culprits: ['task-05-election-restriction'],
    });
  });
});
