import type { Failure } from '../../../explain/failure.ts';
import type { ReplacedPart, Verdict } from '../../results/model.ts';
import type { JobUnit } from '../job.ts';

/** The learner's compiled solutions to earlier tasks, by task id. Each implements one part of a node. */
type PartFiles = JobUnit['own'];
type TestFailure = NonNullable<ReplacedPart['fails']>;

/** A failure that no single part is known to explain. */
interface DeferredFailure {
  readonly fails: TestFailure;
  /** How many of the learner's parts were in use. */
  readonly partCount: number;
  /** The part in which an error was thrown. Its caller may be the one at fault. */
  readonly thrower: string | undefined;
}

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
  /** By test name. These tests are retried last, with fewer of the learner's parts each time. */
  readonly #deferred = new Map<string, DeferredFailure>();
  #all: readonly string[] = [];
  #inUse: PartFiles = {};
  #hasRetries = false;
  #isOutdated = false;
  /** The deferred test that runs next with references only. If it passes, it stays deferred. */
  #earlyRetry: string | undefined;

  /** Call before a process runs `tests`. Returns the learner's parts that it should use. */
  begin(parts: PartFiles, tests: readonly string[]): PartFiles {
    this.#all = Object.keys(parts);
    if (tests[0] !== this.#earlyRetry) this.#earlyRetry = undefined;
    const chosen = this.#chooseParts(tests);
    this.#inUse = Object.fromEntries(Object.entries(parts).filter(([task]) => chosen.includes(task)));
    this.#hasRetries = false;
    this.#isOutdated = false;
    return this.#inUse;
  }

  /** Deferred tests run without the parts replaced since they failed, then without those that threw, then with none. */
  #chooseParts(tests: readonly string[]): readonly string[] {
    if (this.#earlyRetry !== undefined) return [];
    const remaining = this.#all.filter((task) => !this.#replaced.has(task));
    const failures = tests.flatMap((test) => this.#deferred.get(test) ?? []);
    if (failures.length === 0 || failures.length < tests.length) return remaining;
    const withoutThrowers = remaining.filter((task) => failures.every(({ thrower }) => thrower !== task));
    const lastCount = Math.max(...failures.map(({ partCount }) => partCount));
    return [remaining, withoutThrowers].find(({ length }) => length < lastCount) ?? [];
  }

  /** Returns the `unfinished` tests that the next process should run. */
  selectNext(unfinished: readonly string[]): readonly string[] {
    if (this.#earlyRetry !== undefined && unfinished.includes(this.#earlyRetry)) return [this.#earlyRetry];
    const undeferred = unfinished.filter((test) => !this.#deferred.has(test));
    return undeferred.length > 0 ? undeferred : unfinished;
  }

  /**
   * Schedules a retry with references if earlier parts may have caused the failure. Returns whether it did.
   * With `mayRetryEarly`, the first deferred test is retried next. If it fails again, later steps need only verdicts.
   */
  scheduleRetry(test: string, verdict: Verdict, failure: Failure | undefined, mayRetryEarly: boolean): boolean {
    const inUse = Object.keys(this.#inUse);
    if (inUse.length === 0) return false;
    const fails = { test, summary: failure?.summary ?? verdict, ...(failure?.finding && { finding: failure.finding }) };
    if (!this.#isOutdated) {
      const suspects = this.#suspects(verdict, failure);
      if (suspects?.length === 0) return false;
      for (const task of suspects ?? []) this.#replaced.set(task, fails);
      if (!suspects && mayRetryEarly && this.#deferred.size === 0) this.#earlyRetry = test;
      this.#isOutdated = suspects !== undefined || this.#earlyRetry === test;
      if (!suspects)
        this.#deferred.set(test, { fails, partCount: inUse.length, thrower: this.#partAt(failure?.location) });
    }
    this.#hasRetries = true;
    return true;
  }

  /**
   * Returns the earlier parts suspected of a failure: empty if the graded file caused it, undefined if unknown.
   * `culprits` lists the tasks for which substituting the reference solution makes the test pass.
   */
  #suspects(verdict: Verdict, { kind, location, culprits }: Partial<Failure> = {}): readonly string[] | undefined {
    const tasks = Object.keys(this.#inUse);
    const located = this.#partAt(location);
    const isBlamedByLocation = kind === 'load' || abortedVerdicts.includes(verdict);
    if (isBlamedByLocation && location) return located === undefined ? [] : [located];
    if (isBlamedByLocation) return tasks;
    // Replacing a correct part changes the run, which may then miss the error by chance.
    if (located !== undefined && culprits?.includes(located)) return [located];
    return culprits && tasks.filter((task) => culprits.includes(task));
  }

  #partAt(location: Failure['location']): string | undefined {
    return Object.entries(this.#inUse).find(([, { file }]) => file === location?.file)?.[0];
  }

  /** Returns whether the pass counts. If a deferred test passes, the parts left out for it are blamed together. */
  recordPass(test: string): boolean {
    if (test === this.#earlyRetry) {
      // Later tests may yet single out the faulty part.
      this.#earlyRetry = undefined;
      this.#isOutdated = true;
      return false;
    }
    const fails = this.#deferred.get(test)?.fails;
    if (!fails) return true;
    for (const task of this.#all)
      if (!(task in this.#inUse) && !this.#replaced.has(task)) this.#replaced.set(task, fails);
    return true;
  }

  /** Whether the running process is not expected to give the test its verdict. */
  awaitsAnotherProcess(test: string): boolean {
    return this.#isOutdated || this.#earlyRetry !== undefined || this.#deferred.has(test);
  }

  get hasRetries(): boolean {
    return this.#hasRetries;
  }

  /** Whether the running process uses other parts than the next test needs. */
  get isOutdated(): boolean {
    return this.#isOutdated;
  }

  get replacedParts(): readonly ReplacedPart[] {
    return [...this.#replaced].map(([task, fails]) => ({ task, fails }));
  }
}
