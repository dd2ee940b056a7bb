import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestLine } from '../harness/suite/outcome.ts';
import { csvTable } from '../report/formats/csv.ts';
import type { Task } from '../results/model.ts';
import { putFile } from './put-file.ts';

const HEADS = csvTable([['seconds', 'task', 'submission']]);

export const TIMES_FILE = 'times.csv';

/** How long submissions took: of all that is told of a class, the only thing that differs from run to run, so it is kept apart. */
export class Stopwatch {
  readonly #file: string;
  readonly #begun = new Map<Task, number>();
  readonly #tookMs = new Map<Task, number>();

  constructor(out: string) {
    this.#file = join(out, TIMES_FILE);
  }

  readonly hear = (task: Task, { kind }: TestLine): void => {
    const now = performance.now();
    if (kind === 'start') this.#begun.set(task, now);
    if (kind === 'end') this.#tookMs.set(task, (this.#tookMs.get(task) ?? 0) + now - (this.#begun.get(task) ?? now));
  };

  /** Adds a line for each. */
  async note(graded: readonly { readonly id: string; readonly task: Task }[]): Promise<void> {
    const rows = graded.flatMap(({ id, task }) => {
      const ms = this.#tookMs.get(task);
      return ms === undefined ? [] : [[Number((ms / 1000).toFixed(1)), task.id, id]];
    });
    await appendFile(this.#file, csvTable(rows));
  }
}

/** Writes what was noted in these folders into one, the slowest first. */
export async function gatherTimes(folders: readonly string[], out: string): Promise<void> {
  const texts = await Promise.all(folders.map((folder) => readFile(join(folder, TIMES_FILE), 'utf8').catch(() => '')));
  // The last line of a grader that was killed may be half a line.
  const lines = texts.flatMap((text) => text.split('\r\n')).filter((line) => /^[\d.]+,".*"$/.test(line));
  // Whoever was graded again has a later line, too.
  const latest = [...new Map(lines.map((line) => [line.slice(line.indexOf(',')), line])).values()];
  latest.sort((a, b) => parseFloat(b) - parseFloat(a));
  await putFile(join(out, TIMES_FILE), HEADS + latest.map((line) => `${line}\r\n`).join(''));
}
