import type { OpenNode } from '../../harness/cluster/held-node.ts';
import { canonicalText, isEqual } from '../../harness/kernel/plain.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { judgeReport, keyOf, stackNames, type Aspect, type MadeRuns, type Problem } from './lab/judge-report.ts';
import { readTrace, type TraceReading } from './lab/reading.ts';
import { recount } from './lab/recount.ts';
import { reportLines } from './lab/report-lines.ts';
import { shapeFault } from './lab/report-shape.ts';
import { runStack } from './lab/run-stack.ts';
import { readSpec } from './lab/spec.ts';
import type { RunSpec, RunTrace } from './lab.ts';
import type { ComparisonOptions, Report } from './report.ts';
import type { Message } from '../../harness/node/node.ts';
import type { Rule } from '../../harness/trace/checker.ts';
import { digestOf } from '../../harness/trace/trace.ts';
import { LAB, stackKits } from './kit.ts';
import { culpritsIn } from '../../harness/suite/culprits.ts';
import { failOver } from '../../harness/suite/failed-run.ts';
import type { Holder, Instance } from '../../harness/suite/holder.ts';
import { callInstrument } from '../../harness/suite/instrument.ts';
import { NO_PROGRESS, type Failure, type Reach } from '../../harness/suite/outcome.ts';
import { TestFailure, type Session } from '../../harness/suite/session.ts';
import { splitMessage } from '../../harness/suite/mismatch.ts';

/** A comparison that the code under test is asked for, and what is looked at in its report. */
export interface Compared extends Pick<ComparisonOptions, 'workload'> {
  readonly name: string;
  readonly rule: Rule;
  readonly looksAt: readonly Aspect[];
  /** How many servers: one of these is drawn. */
  readonly n: readonly number[];
  readonly loss: number;
  /** How many uncommitted entries: from the first to the second, drawn. */
  readonly uncommitted: readonly [number, number];
  /** How many seeds, or more where the command line says so. */
  readonly seeds: number;
}

/** More seeds tell nothing new. */
const SEEDS_MAX = 40;
/** More runs than that nobody needs for one comparison: two stacks from each seed, and as many again for whoever wants more. */
const RUNS_MAX = 4 * SEEDS_MAX;

/** Asks the code for a comparison, makes the runs that it wants, and counts again. */
export function defineCompare(session: Session) {
  return async function compare(compared: Compared): Promise<void> {
    const { name, rule, looksAt } = compared;
    const options = optionsOf(compared, session);
    const holder = await session.holding([0, 1]);
    const comparison = new Comparison(session, holder, options, { during: name, rule, schedule: [told(options)] });
    const report = await comparison.report(0);
    const again = await comparison.report(1);
    if (!isEqual(report, again))
      comparison.fail(
        {
          summary:
            'Asked twice for the same comparison, the code reports differently: it keeps something from one call to the next.',
          finding: 'G-HIDDEN-STATE',
        },
        'learner-error',
      );
    const fault = shapeFault(report);
    if (fault !== undefined)
      comparison.fail({
        summary: `The report doesn’t have the shape that the contract asks for: ${fault}.`,
        rows: [{ name: 'the report', ...splitMessage(fault) }],
      });
    const { made } = comparison;
    const lines = (): readonly string[] => [told(options), ...reportLines(report as Report, made)];
    session.tellAll(() => ({ during: name, events: made.size, hash: digestOf(canonicalText(report)), lines: lines() }));
    const problems = judgeReport(report as Report, options, made).filter(({ aspect }) => looksAt.includes(aspect));
    if (problems.length > 0) comparison.failOver(problems);
    session.seal(digestOf(canonicalText([report, tracesIn(made)])));
    for (const reading of made.values()) session.count(reading.trace.events.length, reachOf(reading));
  };
}

/** In an order that doesn't depend on which was made first. */
function tracesIn(made: MadeRuns): readonly RunTrace[] {
  return [...made.keys()].sort().flatMap((key) => made.get(key)?.trace ?? []);
}

/** What is drawn comes from the first seed, and so do the others. */
function optionsOf({ workload, loss, n, uncommitted, seeds }: Compared, { binding }: Session): ComparisonOptions {
  const { firstSeed } = binding.options;
  const random = randomFor(firstSeed, canonicalText([n, workload, loss, uncommitted]));
  const count = Math.min(Math.max(seeds, binding.options.seeds ?? 0), SEEDS_MAX);
  return {
    n: random.pick(n),
    workload,
    faults: { loss, uncommitted: random.between(...uncommitted) },
    seeds: Array.from({ length: count }, (_, i) => firstSeed + i),
  };
}

function told({ n, workload, faults, seeds }: ComparisonOptions): string {
  return `${n} servers, ${workload.entries} entries, one every ${workload.everyMs} ms, loss ${faults.loss}, ${faults.uncommitted} asked of a deaf leader, seeds ${seeds.join(', ')}`;
}

/** Traces by suite: they depend on the stacks alone, and all tests of a submission share them. */
const allMade = new WeakMap<Session, Map<string, Promise<TraceReading>>>();

class Comparison {
  /** The runs that were asked for, by their specs' texts. */
  readonly made = new Map<string, TraceReading>();
  readonly #asked = new Set<string>();
  readonly #session: Session;
  readonly #holder: Holder;
  readonly #options: ComparisonOptions;
  readonly #about: Partial<Failure> & { readonly during: string };

  constructor(
    session: Session,
    holder: Holder,
    options: ComparisonOptions,
    about: Partial<Failure> & { readonly during: string },
  ) {
    this.#session = session;
    this.#holder = holder;
    this.#options = options;
    this.#about = about;
  }

  /** What the code under test reports. */
  report(instance: Instance): Promise<unknown> {
    return callInstrument(this.#session, this.#holder, instance, {
      call: 'runComparison',
      with: this.#options,
      of: LAB,
      about: this.#about,
      answer: (message) => this.#answer(message),
    });
  }

  fail(failure: Partial<Failure> & Pick<Failure, 'summary'>, verdict: 'fail' | 'learner-error' = 'fail'): never {
    throw new TestFailure(verdict, { ...this.#about, ...failure });
  }

  failOver(problems: readonly Problem[]): never {
    const [{ name, got, expected, because }] = problems as readonly [Problem, ...Problem[]];
    const rows = problems.map(({ aspect: _aspect, because: _because, ...row }) => row);
    this.fail({ summary: `${name}: ${because}`, got, expected, rows });
  }

  async #answer(message: Message): Promise<unknown> {
    // The code may be in the hands of somebody who asks by other ways than lab.run.
    const spec = readSpec(message);
    if (typeof spec === 'string') this.fail({ summary: `lab.run: ${spec}` }, 'learner-error');
    this.#asked.add(keyOf(spec));
    if (this.#asked.size > RUNS_MAX)
      this.fail({ summary: `More than ${RUNS_MAX} runs were asked for, for ${this.#options.seeds.length} seeds.` });
    const reading = await this.#reading(spec);
    this.made.set(keyOf(spec), reading);
    this.#session.alive(this.made.size, 2 * this.#options.seeds.length);
    return reading.trace;
  }

  #reading(spec: RunSpec): Promise<TraceReading> {
    const known = allMade.get(this.#session) ?? new Map<string, Promise<TraceReading>>();
    allMade.set(this.#session, known);
    const reading = known.get(keyOf(spec)) ?? this.#run(spec);
    known.set(keyOf(spec), reading);
    return reading;
  }

  async #run(spec: RunSpec): Promise<TraceReading> {
    const { run, trace, stuck } = await this.#runOnce(spec);
    if (trace) return readTrace(trace);
    // With the reference in the place of the part at fault, the stack runs.
    const { tasks } = stackKits[spec.stack];
    const swappable = this.#holder.swappable.filter(
      (task) => task === this.#session.binding.task || Object.values(tasks).includes(task),
    );
    const culprits = await culpritsIn(
      { swappable },
      async (task) => (await this.#runOnce(spec, task)).trace !== undefined,
    );
    const during = `${stackNames[spec.stack]}, seed ${spec.seed}, for “${this.#about.during}”`;
    if (stuck === undefined) return failOver(this.#session, run, null, { during, culprits });
    return this.fail({
      during,
      summary: `The ${stackNames[spec.stack]} ${NO_PROGRESS}, so there is nothing to measure: ${stuck}.`,
      seed: spec.seed,
      ...(culprits.length > 0 && { culprits }),
    });
  }

  #runOnce(spec: RunSpec, swapped?: string): ReturnType<typeof runStack> {
    const open: OpenNode = (birth) => this.#holder.openNode(0, { ...birth, stack: spec.stack }, swapped);
    return runStack(spec, open);
  }
}

/** What a comparison is about, as far as a run has it. */
function reachOf(reading: TraceReading): Reach {
  const { uncommitted, entriesRestamped, entriesInElections, electionsTried } = recount(reading).change;
  return {
    'leaders changed': 1,
    'entries uncommitted at a change': uncommitted,
    'entries re-stamped': entriesRestamped,
    'entries in elections': entriesInElections,
    'elections tried again': electionsTried - 1,
  };
}
