import type { Failure } from '../../harness/suite/outcome.ts';
import type { ReplacedPart, Verdict } from '../../results/model.ts';
import type { JobUnit } from '../job.ts';

/** The learner's compiled solutions to earlier tasks, by task id. Each implements one part of a node. */
type PartFiles = JobUnit['own'];
type TestFailure = NonNullable<ReplacedPart['fails']>;

/** Verdicts of tests that were cut short. Only the failure's location can identify the responsible part. */
const abortedVerdicts: readonly Verdict[] = ['timeout', 'memory', 'output-limit', 'crashed', 'not-run'];

/**
 * Decides which of the learner's earlier parts to use in a task whose tests combine several. Bugs in them must not cost
 * points in this task, so a failure that they may have caused is retried with reference solutions, and a part found at
 * fault stays replaced.
 *
 * No saved progress is consulted, so a learner and an instructor get the same result.
 */
export class EarlierParts {
  /** The replaced parts by task id, each with the failure that it caused. */
  readonly #replaced = new Map<string, TestFailure>();
  /** Failures that no single part explains, by test name. These tests are retried last, with references only. */
  readonly #deferred = new Map<string, TestFailure>();
  #all: readonly string[] = [];
  #inUse: PartFiles = {};
  #retries = new Set<string>();
  #isOutdated = false;

  /** Call before a process runs `tests`. Returns the learner's parts that it should use. */
  begin(parts: PartFiles, tests: readonly string[]): PartFiles {
    const areAllDeferred = tests.length > 0 && tests.every((test) => this.#deferred.has(test));
    this.#all = Object.keys(parts);
    this.#inUse = Object.fromEntries(
      Object.entries(parts).filter(([task]) => !areAllDeferred && !this.#replaced.has(task)),
    );
    this.#retries = new Set();
    this.#isOutdated = false;
    return this.#inUse;
  }

  /** Schedules a retry with references if earlier parts may have caused the failure. Returns whether it did. */
  scheduleRetry(test: string, verdict: Verdict, failure: Failure | undefined): boolean {
    const inUse = Object.keys(this.#inUse);
    if (inUse.length === 0) return false;
    const fails = { test, summary: failure?.summary ?? verdict, ...(failure?.finding && { finding: failure.finding }) };
    if (!this.#isOutdated) {
      const suspects = this.#suspects(verdict, failure);
      if (suspects?.length === 0) return false;
      for (const task of suspects ?? []) this.#replaced.set(task, fails);
      this.#isOutdated = suspects !== undefined;
      if (!suspects) this.#deferred.set(test, fails);
    }
    this.#retries.add(test);
    return true;
  }

  /**
   * Returns the earlier parts suspected of a failure: empty if the graded file caused it, undefined if unknown.
   * `culprits` lists the tasks for which substituting the reference solution makes the test pass.
   */
  #suspects(verdict: Verdict, { atLoad, location, culprits }: Partial<Failure> = {}): readonly string[] | undefined {
    const inUse = Object.entries(this.#inUse);
    const tasks = inUse.map(([task]) => task);
    const isBlamedByLocation = atLoad || abortedVerdicts.includes(verdict);
    if (isBlamedByLocation && location)
      return inUse.filter(([, { file }]) => file === location.file).map(([task]) => task);
    if (isBlamedByLocation) return tasks;
    return culprits && tasks.filter((task) => culprits.includes(task));
  }

  /** If a deferred test passes with references, all earlier parts are blamed together. */
  recordPass(test: string): void {
    const fails = this.#deferred.get(test);
    if (!fails) return;
    for (const task of this.#all) if (!this.#replaced.has(task)) this.#replaced.set(task, fails);
  }

  /** Whether the test will be retried in another process. */
  awaitsRetry(test: string): boolean {
    return this.#retries.has(test);
  }

  isDeferred(test: string): boolean {
    return this.#deferred.has(test);
  }

  get hasRetries(): boolean {
    return this.#retries.size > 0;
  }

  /** Whether the running process still uses a part that has been replaced. */
  get isOutdated(): boolean {
    return this.#isOutdated;
  }

  get replacedParts(): readonly ReplacedPart[] {
    return [...this.#replaced].map(([task, fails]) => ({ task, fails }));
  }
}
