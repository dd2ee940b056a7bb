import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import Papa from 'papaparse';
import type { RunResult, Task, TaskResult, TestResult } from '../../results/model.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import type { ClassRequest } from '../grade-class.ts';
import { readDownload } from '../download.ts';
import { TIMES_FILE } from '../stopwatch.ts';

export const tasks: readonly Task[] = [fakeTask('task-01-one'), fakeTask('task-02-two')];

/** Writes what each has handed in: texts of task 1's file, and of task 2's. */
export function handIn(folder: string, texts: Readonly<Record<string, readonly string[]>>): void {
  for (const [id, ofTasks] of Object.entries(texts)) {
    for (const [i, text] of ofTasks.entries()) {
      const file = join(folder, id, 'tasks', tasks[i]?.id ?? '', 'part.ts');
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
  }
}

/** Everything that grading a class needs, with a judge who gives points for length. */
export async function requestFor(folder: string, out: string, judged: string[] = []): Promise<ClassRequest> {
  const { entrants } = await readDownload(folder);
  return {
    root: '/book',
    out,
    run: async (handedIn) => Promise.resolve(judge(handedIn, judged)),
    entrants,
    tasks,
    chosen: tasks.map(({ id }) => id),
    known: { top: ['tasks'], tasks: tasks.map(({ id }) => id) },
    suites: new Map(tasks.map(({ id }) => [id, `suites of ${id}`])),
    options: { firstSeed: 7, seeds: null },
    mistakes: [],
    lanes: 2,
  };
}

function judge(handedIn: readonly Task[], judged: string[]): RunResult {
  return {
    firstSeed: 7,
    seeds: null,
    tasks: handedIn.map((task): TaskResult => {
      const source = typeof task.handedIn?.source === 'string' ? task.handedIn.source : '';
      judged.push(source);
      const points = Math.min(20, source.length);
      const verdict = source === 'spoils the judge' ? 'grader-error' : points === 20 ? 'pass' : 'fail';
      const test: TestResult = { name: 'a', suite: 'unit', source: 'Raft §5', points: 20, verdict, runs: 1, events: 1 };
      return {
        task: task.id,
        title: 'A fixture',
        file: `tasks/${task.id}/part.ts`,
        tests: [test],
        points,
        maxPoints: 20,
      };
    }),
  };
}

/** Every file of the results with its text, but for what says how long it took. */
export function bytesOf(out: string): Readonly<Record<string, string>> {
  const files = readdirSync(out, { recursive: true, encoding: 'utf8' }).filter(
    (name) => statSync(join(out, name)).isFile() && name !== TIMES_FILE,
  );
  return Object.fromEntries(
    files.sort().map((name) => [relative('.', name).replaceAll('\\', '/'), readFileSync(join(out, name), 'utf8')]),
  );
}

/** The rows of scores.csv by heading, without the ` of 20` in the headings. */
export function readScores(out: string): readonly Readonly<Record<string, string>>[] {
  return Papa.parse<Record<string, string>>(readFileSync(join(out, 'scores.csv'), 'utf8'), {
    header: true,
    skipEmptyLines: true,
    transformHeader: (heading) => heading.replace(/ of \d+$/, ''),
  }).data;
}
