import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestLine } from '../../../harness/suite/outcome.ts';
import { csvTable } from '../../../learning/report/formats/csv.ts';
import type { Task } from '../../../grading/results/model.ts';
import { retryWhileLocked } from '../../../base/system/platform.ts';
import { putFile } from '../storage/put-file.ts';

const HEADER = csvTable([['seconds', 'task', 'submission']]);

export const TIMES_FILE = 'times.csv';

/** Measures grading times. They go into a separate file because they are the only output that varies between runs. */
export class Stopwatch {
  readonly #file: string;
  readonly #startedAt = new Map<Task, number>();
  readonly #elapsedMs = new Map<Task, number>();

  constructor(out: string) {
    this.#file = join(out, TIMES_FILE);
  }

  readonly onTest = (task: Task, { kind }: TestLine): void => {
    const now = performance.now();
    if (kind === 'start') this.#startedAt.set(task, now);
    if (kind === 'end')
      this.#elapsedMs.set(task, (this.#elapsedMs.get(task) ?? 0) + now - (this.#startedAt.get(task) ?? now));
  };

  /** Appends a row to times.csv for each task that was timed. */
  async appendRows(graded: readonly { readonly id: string; readonly task: Task }[]): Promise<void> {
    const rows = graded.flatMap(({ id, task }) => {
      const ms = this.#elapsedMs.get(task);
      return ms === undefined ? [] : [[Number((ms / 1000).toFixed(1)), task.id, id]];
    });
    await retryWhileLocked(this.#file, () => appendFile(this.#file, csvTable(rows)));
  }
}

/** Merges the times.csv files of `folders` into `out`, slowest first. */
export async function mergeTimes(folders: readonly string[], out: string): Promise<void> {
  const texts = await Promise.all(folders.map((folder) => readFile(join(folder, TIMES_FILE), 'utf8').catch(() => '')));
  // A killed grader may have left an incomplete last line.
  const lines = texts.flatMap((text) => text.split('\r\n')).filter((line) => /^[\d.]+,".*"$/.test(line));
  // A regraded submission has several lines. Keep the last.
  const latest = [...new Map(lines.map((line) => [line.slice(line.indexOf(',')), line])).values()];
  latest.sort((a, b) => parseFloat(b) - parseFloat(a));
  await putFile(join(out, TIMES_FILE), HEADER + latest.map((line) => `${line}\r\n`).join(''));
}
