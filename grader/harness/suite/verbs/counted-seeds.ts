import type { CodeHost } from '../../cluster/code-host.ts';
import { hasFailed, type Run } from '../../cluster/simulation.ts';
import { describeLimit } from '../failed-run.ts';
import type { SuiteRun } from '../suite-run.ts';
import { TestFailure } from '../test-failure.ts';

/** A scenario is considered broken once the discarded seeds exceed the requested count by more than this. */
const DISCARDED_SEEDS_MAX = 20;

/**
 * Supplies seeds until `count` valid runs are done. If the reference solution also fails on a seed, the scenario is at
 * fault: the seed is discarded ("excused"), replaced, and reported to `grade dev check`. With `--reference` the run
 * counts, or every failing run of a faulty reference would be discarded.
 */
export class CountedSeeds {
  readonly excused = new Set<number>();
  readonly #suiteRun: SuiteRun;
  readonly #scenarioName: string;
  readonly #firstSeed: number;
  readonly #count: number;
  #taken = 0;

  constructor(suiteRun: SuiteRun, scenarioName: string, count: number) {
    this.#suiteRun = suiteRun;
    this.#scenarioName = scenarioName;
    this.#firstSeed = suiteRun.binding.options.firstSeed;
    this.#count = count;
  }

  *[Symbol.iterator](): Generator<number, void> {
    while (this.#taken < this.#count + this.excused.size) yield this.#firstSeed + this.#taken++;
  }

  /** Reruns a failing seed with the reference, using `play`. If that fails too, discards the seed and returns true. */
  async excuses(seed: number, play: (reference: CodeHost) => Promise<Run>, isWrong = hasFailed): Promise<boolean> {
    const reference = await this.#suiteRun.loader.loadReference();
    const run = reference && (await play(reference));
    if (!run || !isWrong(run)) return false;
    const fault = { during: this.#scenarioName, seed, summary: summarizeOutcome(run) };
    this.#suiteRun.record.discardedRuns.push(fault);
    this.excused.add(seed);
    if (this.excused.size <= this.#count + DISCARDED_SEEDS_MAX) return true;
    throw new TestFailure('grader-error', {
      kind: 'check',
      ...fault,
      summary: `The reference solution also fails this scenario, with ${this.excused.size} seeds: ${fault.summary}`,
    });
  }
}

/** Describes the run's violated rule (`broken`), error or exceeded limit (`exceeded`). */
function summarizeOutcome({ broken, error, exceeded }: Run): string {
  if (broken) return `${broken.rule.name}: ${broken.violation.summary}`;
  if (error) return `${error.node}: ${error.fault.summary}`;
  return exceeded ? describeLimit(exceeded) : 'nothing breaks';
}
