import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { CaseLog } from '../harness/localize/lines/case-log.ts';
import { importCompiled } from './compile/import-compiled.ts';
import type { Job, JobUnit } from './job.ts';

/** The suite that has a task's table tests. */
export const TABLE_SUITE = 'unit';

/** The test cases of one submission, for the search for its faulty lines. */
export class CaseLogs {
  readonly unit: JobUnit;
  readonly #main: CaseLog = { rows: [], failedTests: [] };
  /** Separate, so that results don't depend on whether a second core gives the exhaustive suite its own process. */
  readonly #exhaustive: CaseLog = { rows: [], failedTests: [] };
  readonly #skippedTables: (() => Promise<void>)[] = [];

  constructor(unit: JobUnit) {
    this.unit = unit;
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
   * are first collected from the compiled suite in `tableFile`.
   */
  async complete(tableFile: string): Promise<readonly CaseLog[]> {
    if (this.#main.failedTests.length > 0 && existsSync(tableFile)) {
      await importCompiled(pathToFileURL(tableFile).href);
      for (const body of this.#skippedTables) await body().catch(() => undefined);
    }
    return [this.#main, this.#exhaustive].filter(({ failedTests }) => failedTests.length > 0);
  }

  /** Frees the cases, which the loaded suites would otherwise keep alive. */
  clear(): void {
    for (const { rows, failedTests } of [this.#main, this.#exhaustive]) rows.length = failedTests.length = 0;
  }
}

let current: CaseLogs | undefined;

/** Returns the logs that all suites of a submission share, or undefined if the search is disabled. */
export function caseLogsFor({ options, debug }: Job, unit: JobUnit): CaseLogs | undefined {
  if (debug || options.untilFailure || options.withoutCauses || options.withoutLines || unit.withoutCauses)
    return undefined;
  if (current?.unit !== unit) {
    current?.clear();
    current = new CaseLogs(unit);
  }
  return current;
}
