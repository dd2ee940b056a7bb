import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import Papa from 'papaparse';
import type { RunResult, Task, TaskResult, TestResult } from '../../grading/results/model.ts';
import { fakeTask } from '../fake-task.ts';
import type { ClassRequest } from '../../teaching/class/grading/grade-class.ts';
import { readDownload } from '../../teaching/class/uploads/download.ts';
import { TIMES_FILE } from '../../teaching/class/grading/stopwatch.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';

export const tasks: readonly Task[] = [fakeTask('task-01-one'), fakeTask('task-02-two')];

/** A file that exports the function `name`, and earns so many points. */
export function codeFor(points: number, name = 'one'): string {
  return `export const ${name} = () => ${points};\n`;
}

/** Writes a submission for each id. The texts are the files of task 1 and task 2. */
export function writeSubmissions(folder: string, texts: Readonly<Record<string, readonly string[]>>): void {
  for (const [id, sources] of Object.entries(texts)) {
    for (const [i, text] of sources.entries()) {
      const file = join(folder, id, 'tasks', tasks[i]?.id ?? '', 'part.ts');
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
  }
}

/** Builds a request whose fake runner gives the points of `codeFor`, or else a point per character, and appends each file to `gradedSources`. */
export async function requestFor(folder: string, out: string, gradedSources: string[] = []): Promise<ClassRequest> {
  const { entrants } = await readDownload(folder);
  return {
    root: '/book',
    out,
    run: async (submitted) => Promise.resolve(gradeByText(submitted, gradedSources)),
    entrants,
    tasks,
    chosen: tasks.map(({ id }) => id),
    rootNames: ['tasks'],
    suiteFingerprints: new Map(tasks.map(({ id }) => [id, `suites of ${id}`])),
    options: { firstSeed: 7, seeds: null },
    mistakes: [],
    concurrency: 2,
  };
}

function gradeByText(submitted: readonly Task[], gradedSources: string[]): RunResult {
  return {
    firstSeed: 7,
    seeds: null,
    tasks: submitted.map((task): TaskResult => {
      const source = typeof task.handedIn?.source === 'string' ? task.handedIn.source : '';
      gradedSources.push(source);
      // A task is as good as the worst code that it runs.
      const texts = [
        source,
        ...(task.own ?? []).map(({ handedIn }) => handedIn?.source).filter((one) => typeof one === 'string'),
      ];
      const points = Math.min(20, ...texts.map((text) => Number(/=> (\d+)/.exec(text)?.[1] ?? text.length)));
      // Tests submit this sentinel text to simulate an internal grader error.
      const verdict = source === 'spoils the judge' ? 'grader-error' : points === 20 ? 'pass' : 'fail';
      const test: TestResult = { name: 'a', suite: 'unit', source: 'Raft §5', points: 20, verdict, runs: 1, events: 1 };
      return {
        task: task.id,
        title: 'A fixture',
        file: `${taskFolder(task.id)}/part.ts`,
        tests: [test],
        points,
        maxPoints: 20,
      };
    }),
  };
}

/** Returns the text of every file under `out` except times.csv, by relative path. */
export function readOutputFiles(out: string): Readonly<Record<string, string>> {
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
    transformHeader: (heading) => heading.replace(/ of [\d.]+$/, ''),
  }).data;
}
