import { describedBy } from '../../explain/failure.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { canonicalText, isEqual } from '../../harness/kernel/plain.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { failureOfRun } from '../../harness/suite/failed-run.ts';
import type { CheckFacts, DivergenceFacts, RowFacts } from '../../harness/suite/failure-facts.ts';
import { relationBetween } from './lab/check-claims.ts';
import { specKey, parseLabTrace, type CompletedRuns, type ParsedTrace } from './lab/parse-trace.ts';
import { findReportProblems } from './lab/judge-report.ts';
import type { Aspect, Problem } from './lab/report-problem.ts';
import { stackNames } from './lab/stacks.ts';
import { recount } from './lab/recount.ts';
import { reportLines } from './lab/report-lines.ts';
import { findShapeError } from './lab/report-shape.ts';
import { runStack } from './lab/run-stack.ts';
import { readSpec } from './lab/spec.ts';
import { stacks, type RunSpec, type RunTrace } from './lab.ts';
import type { ComparisonOptions, MetricName, Report } from './report.ts';
import type { Message } from '../../harness/node/node.ts';
import type { Rule } from '../../harness/trace/checker.ts';
import { digestOf } from '../../harness/trace/trace.ts';
import { LAB, stackFactories } from './factory.ts';
import { culpritsIn } from '../../harness/suite/culprits.ts';
import type { CodeHost, Instance } from '../../harness/cluster/code-host.ts';
import { callInstrument } from '../../harness/suite/verbs/instrument.ts';
import { NO_PROGRESS, type Measurement, type Reach } from '../../harness/suite/outcome.ts';
import type { SuiteRun } from '../../harness/suite/suite-run.ts';
import { TestFailure } from '../../harness/suite/test-failure.ts';
import { messageOf, splitProblem } from '../../harness/suite/problem.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';

/**
 * A test case for task 15, which compares two "stacks": complete Raft and Multi-Paxos implementations. `looksAt` lists
 * the aspects of the submitted report to check.
 */
export interface Compared extends Pick<ComparisonOptions, 'workload'> {
  readonly name: string;
  readonly rule: Rule;
  readonly looksAt: readonly Aspect[];
  /** Cluster sizes; one is picked at random. */
  readonly n: readonly number[];
  readonly loss: number;
  /** Inclusive range from which the number of uncommitted entries is picked. */
  readonly uncommitted: readonly [number, number];
  /** Minimum number of seeds. The command line can raise it. */
  readonly seeds: number;
  /** Replaces the consecutive seeds with those at these distances from the first seed. */
  readonly seedOffsets?: readonly number[];
}

/** A comparison for the task's scorecard. It follows the test's verdict, and can't change it. */
export interface MeasuredComparison {
  readonly name: string;
  /** Fixed, so that every learner sees the conditions that the lesson describes. */
  readonly options: ComparisonOptions;
  readonly measures: readonly (Pick<Measurement, 'label' | 'unit'> & { readonly metric: MetricName })[];
}

/** Seed limit; larger samples find no further bugs. */
const SEEDS_MAX = 40;
/** Run limit per comparison: two stacks per seed, doubled to allow extra runs. */
const RUNS_MAX = 4 * SEEDS_MAX;

/**
 * Creates the suite function `compare`. It calls the submission's `runComparison`, simulates the runs it requests, and
 * checks its report against the grader's own measurements. With `measures`, it shows the report instead of checking it.
 */
export function defineCompare(suiteRun: SuiteRun) {
  return async function compare(compared: Compared | MeasuredComparison): Promise<void> {
    if ('measures' in compared) {
      suiteRun.record.measurers.push((host) => measureStacks(suiteRun, host, compared));
      return;
    }
    const { name, rule, looksAt } = compared;
    const options = optionsOf(compared, suiteRun);
    // Load two independent copies of the submitted module, numbered 0 and 1. Their results must agree.
    const host = await suiteRun.loader.loadSubmission([0, 1]);
    const comparison = new Comparison(suiteRun, host, options, { during: name, rule });
    const report = await comparison.report(0);
    const secondReport = await comparison.report(1);
    if (!isEqual(report, secondReport))
      comparison.fail(
        {
          kind: 'divergence',
          summary: 'Two calls with the same options returned different reports: the code keeps state between calls.',
          finding: 'G-HIDDEN-STATE',
        },
        'learner-error',
      );
    const shapeError = findShapeError(report);
    if (shapeError !== undefined)
      comparison.fail({
        kind: 'row',
        summary: `The report doesn't have the shape that the contract requires: ${messageOf(shapeError)}.`,
        rows: [{ name: 'the report', ...splitProblem(shapeError) }],
        wrong: shapeError.wrong ?? wrong.result(),
      });
    const { completedRuns: runs } = comparison;
    const lines = (): readonly string[] => [describeOptions(options), ...reportLines(report as Report, runs)];
    suiteRun.reporter.customTranscript(() => ({
      during: name,
      events: runs.size,
      hash: digestOf(canonicalText(report)),
      lines: lines(),
    }));
    // The other checks skip a run that was never simulated, so constants would pass them.
    const problems = findReportProblems(report as Report, options, runs).filter(
      ({ aspect, mismatch }) => looksAt.includes(aspect) || mismatch?.kind === 'invented-run',
    );
    if (problems.length > 0) comparison.failWithProblems(problems);
    suiteRun.record.addHash(digestOf(canonicalText([report, tracesIn(runs)])));
    for (const parsed of runs.values()) suiteRun.record.addRun(parsed.trace.events.length, coverageOf(parsed));
  };
}

/** Returns the figures of the submission's report as rows of the scorecard. */
async function measureStacks(
  suiteRun: SuiteRun,
  host: CodeHost,
  measured: MeasuredComparison,
): Promise<readonly Measurement[]> {
  const report = await tryReport(suiteRun, host, measured);
  return measured.measures.map(({ metric, ...row }) => {
    const [raft, multiPaxos] = stacks.map((stack) => report?.stacks[stack].metrics[metric]);
    return {
      ...row,
      value: raft?.value ?? null,
      reference: multiPaxos?.value ?? null,
      systems: [stackNames.raft, stackNames['multi-paxos']],
      ...(raft && multiPaxos && { relation: relationBetween(raft.samples, multiPaxos.samples) }),
    };
  });
}

/** Returns undefined if the submission or one of its runs fails, or if the report is malformed. */
async function tryReport(
  suiteRun: SuiteRun,
  host: CodeHost,
  { name, options }: MeasuredComparison,
): Promise<Report | undefined> {
  try {
    if (await host.load(0)) return undefined;
    const report = await new Comparison(suiteRun, host, options, { during: name }).report(0);
    return findShapeError(report) === undefined ? (report as Report) : undefined;
  } catch (thrown) {
    if (thrown instanceof TestFailure) return undefined;
    throw thrown;
  }
}

/** Returns the traces sorted by spec, so the order of the requests doesn't affect the hash. */
function tracesIn(runs: CompletedRuns): readonly RunTrace[] {
  return [...runs.keys()].sort().flatMap((key) => runs.get(key)?.trace ?? []);
}

/** Derives the random choices and the list of seeds from the first seed. */
function optionsOf(
  { workload, loss, n, uncommitted, seeds, seedOffsets }: Compared,
  { binding }: SuiteRun,
): ComparisonOptions {
  const { firstSeed } = binding.options;
  const random = randomFor(firstSeed, canonicalText([n, workload, loss, uncommitted]));
  const count = Math.min(Math.max(seeds, binding.options.seeds ?? 0), SEEDS_MAX);
  return {
    n: random.pick(n),
    workload,
    faults: { loss, uncommitted: random.between(...uncommitted) },
    seeds: (seedOffsets ?? [...Array(count).keys()]).map((offset) => firstSeed + offset),
  };
}

function describeOptions({ n, workload, faults, seeds }: ComparisonOptions): string {
  return `${n} servers, ${workload.entries} entries, one every ${workload.everyMs} ms, loss ${faults.loss}, ${faults.uncommitted} submitted while the leader receives no messages, seeds ${seeds.join(', ')}`;
}

/**
 * Traces depend only on the stacks and the spec, so a suite's tests share them. A generated case has a binding of its
 * own, so fuzzing doesn't accumulate traces.
 */
const traceCache = new WeakMap<SuiteRun['binding'], Map<string, Promise<ParsedTrace>>>();

type ComparisonSetting = Pick<CheckFacts, 'during' | 'rule'>;

/** `during` defaults to the comparison's name. */
type ComparisonFacts = (Omit<RowFacts, 'during'> | Omit<CheckFacts, 'during'> | Omit<DivergenceFacts, 'during'>) & {
  readonly during?: string;
};

/** Runs one comparison: simulates the runs that the submission requests and reports failures. */
class Comparison {
  /** Completed runs, keyed by `specKey`. */
  readonly completedRuns = new Map<string, ParsedTrace>();
  readonly #requestedKeys = new Set<string>();
  readonly #suiteRun: SuiteRun;
  readonly #host: CodeHost;
  readonly #options: ComparisonOptions;
  readonly #setting: ComparisonSetting;
  readonly #failedCase = describedBy(() => ({ eventLog: [{ text: describeOptions(this.#options) }] }));

  constructor(suiteRun: SuiteRun, host: CodeHost, options: ComparisonOptions, setting: ComparisonSetting) {
    this.#suiteRun = suiteRun;
    this.#host = host;
    this.#options = options;
    this.#setting = setting;
  }

  /**
   * Calls `runComparison` in one loaded copy of the submission, serves its requests for simulation runs, and returns
   * its unvalidated report.
   */
  report(instance: Instance): Promise<unknown> {
    return callInstrument(this.#suiteRun, this.#host, instance, {
      call: 'runComparison',
      with: this.#options,
      of: LAB,
      situation: { kind: 'check', ...this.#setting },
      failedCase: this.#failedCase,
      answer: (message) => this.#handleRunRequest(message),
    });
  }

  fail(facts: ComparisonFacts, verdict: 'fail' | 'learner-error' = 'fail'): never {
    throw new TestFailure(verdict, { ...this.#setting, ...facts }, this.#failedCase);
  }

  failWithProblems(problems: readonly Problem[]): never {
    const [{ name, got, expected, because, wrong: fact }] = problems as readonly [Problem, ...Problem[]];
    const rows = problems.map(({ aspect: _aspect, because: _because, wrong: _wrong, ...row }) => row);
    this.fail({ kind: 'row', summary: `${name}: ${because}`, got, expected, rows, wrong: fact });
  }

  async #handleRunRequest(message: Message): Promise<unknown> {
    // Validate again: untrusted code could send this request without going through `lab.run`.
    const spec = readSpec(message);
    if (typeof spec === 'string') this.fail({ kind: 'check', summary: `lab.run: ${spec}` }, 'learner-error');
    this.#requestedKeys.add(specKey(spec));
    if (this.#requestedKeys.size > RUNS_MAX)
      this.fail({
        kind: 'check',
        summary: `The code requested more than ${RUNS_MAX} runs for ${this.#options.seeds.length} seeds.`,
      });
    const parsed = await this.#getTrace(spec);
    this.completedRuns.set(specKey(spec), parsed);
    this.#suiteRun.reporter.progress(this.completedRuns.size, 2 * this.#options.seeds.length);
    return parsed.trace;
  }

  #getTrace(spec: RunSpec): Promise<ParsedTrace> {
    const cache = traceCache.getOrInsertComputed(this.#suiteRun.binding, () => new Map());
    return cache.getOrInsertComputed(specKey(spec), () => this.#run(spec));
  }

  async #run(spec: RunSpec): Promise<ParsedTrace> {
    const { run, trace, noProgressReason } = await this.#runOnce(spec);
    // A test that takes this run from the cache gets neither its remarks nor a failure of its own.
    if (!trace || this.#suiteRun.hasRemarks) this.#suiteRun.binding.sharing?.requireOrder();
    if (trace) return parseLabTrace(trace);
    // Find the tasks at fault: those for which the run succeeds once their module is replaced by the reference
    // solution.
    const { tasks } = stackFactories[spec.stack];
    const swappable = this.#host.swappable.filter(
      (task) => task === this.#suiteRun.binding.task || Object.values(tasks).includes(task),
    );
    const culprits = await culpritsIn(
      { swappable },
      async (swapped) => (await this.#runOnce(spec, swapped)).trace !== undefined,
    );
    const during = `${stackNames[spec.stack]}, seed ${spec.seed}, for “${this.#setting.during}”`;
    if (noProgressReason === undefined)
      throw failureOfRun(
        { kind: 'run', run, origin: { during, seed: run.seed, culprits } },
        this.#suiteRun.binding.part,
      );
    return this.fail({
      kind: 'check',
      during,
      summary: `The ${stackNames[spec.stack]} ${NO_PROGRESS}, so there is nothing to measure: ${noProgressReason}.`,
      finding: 'NO-PROGRESS',
      seed: spec.seed,
      ...(culprits.length > 0 && { culprits }),
    });
  }

  #runOnce(spec: RunSpec, swapped?: readonly string[]): ReturnType<typeof runStack> {
    const open: OpenNode = (init) => this.#host.openNode(0, { ...init, stack: spec.stack }, swapped);
    return runStack(spec, open);
  }
}

/** Returns coverage counters for the run's leader change. */
function coverageOf(parsed: ParsedTrace): Reach {
  const { uncommitted, entriesRestamped, entriesInElections, electionsTried } = recount(parsed).change;
  return {
    'leaders changed': 1,
    'entries uncommitted at a change': uncommitted,
    'entries re-stamped': entriesRestamped,
    'entries in elections': entriesInElections,
    'elections tried again': electionsTried - 1,
  };
}
