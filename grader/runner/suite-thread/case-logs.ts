import type { CaseLog } from '../../harness/localize/lines/case-log.ts';
import { priorityOf } from '../../results/lesson-steps.ts';
import type { Job, JobUnit } from '../job.ts';

/** The suite that has a task's table tests. */
export const TABLE_SUITE = 'unit';

/** The test cases of one submission, for choosing its counterexample and searching for its faulty lines. */
export class CaseLogs {
  readonly unit: JobUnit;
  readonly #main = this.#emptyLog();
  /** Separate, so that results don't depend on whether a second core gives the exhaustive suite its own process. */
  readonly #exhaustive: CaseLog = { ...this.#emptyLog(), isPartial: true };
  readonly #skippedTables: (() => Promise<void>)[] = [];

  constructor(unit: JobUnit) {
    this.unit = unit;
  }

  #emptyLog(): CaseLog {
    return {
      rows: [],
      failedTests: [],
      passedRuns: [],
      priorityOf: (name) => priorityOf(this.unit.tests.find((test) => test.name === name) ?? { name }, this.unit.steps),
    };
  }

  get hasFailure(): boolean {
    return this.#main.failedTests.length + this.#exhaustive.failedTests.length > 0;
  }

  forSuite(name: string): CaseLog {
    return name === 'exhaustive' ? this.#exhaustive : this.#main;
  }

  /** Saves a test that this process was not asked to run. */
  noteSkippedTest(suite: string, body: () => Promise<void>): void {
    if (suite === TABLE_SUITE) this.#skippedTables.push(body);
  }

  /**
   * Returns the logs that have failures. If some of the table tests were not selected, as in a replay, their rows
   * are first collected from the suite that `importTables` loads.
   */
  async complete(importTables: () => Promise<void>): Promise<readonly CaseLog[]> {
    const selectedCount = this.#main.failedTests.length;
    if (selectedCount > 0) {
      await importTables();
      for (const body of this.#skippedTables) await body().catch(() => undefined);
      this.#main.failedTests.length = selectedCount;
    }
    return [this.#main, this.#exhaustive].filter(({ failedTests }) => failedTests.length > 0);
  }

  /** Frees the cases, which the loaded suites would otherwise keep alive. */
  clear(): void {
    for (const { rows, failedTests, passedRuns } of [this.#main, this.#exhaustive])
      rows.length = failedTests.length = passedRuns.length = 0;
  }
}

let current: CaseLogs | undefined;

/** Returns the logs that all suites of a submission share, or undefined if failures are not explained. */
export function caseLogsFor({ options, debug }: Job, unit: JobUnit): CaseLogs | undefined {
  if (debug || options.untilFailure || options.withoutCauses || unit.withoutCauses) return undefined;
  if (current?.unit !== unit) {
    current?.clear();
    current = new CaseLogs(unit);
  }
  return current;
}
