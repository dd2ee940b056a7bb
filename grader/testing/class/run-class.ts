import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseFormats } from '../../apps/cli/commands/class/class-output.ts';
import { resolveDeadline } from '../../teaching/class/planning/resolve-settings.ts';
import { fakeTask } from '../fake-task.ts';
import { scratchFolder } from '../scratch.ts';
import { readDownload } from '../../teaching/class/uploads/download.ts';
import { carryCells } from '../../teaching/class/deadlines/earlier-cells.ts';
import { gradeClass } from '../../teaching/class/grading/grade-class.ts';
import { describeRow } from '../../teaching/class/marking/class-rows.ts';
import { groupHolds } from '../../teaching/class/marking/notices.ts';
import { planClass, createRosterMatchScorer } from '../../teaching/class/grading/plan-class.ts';
import { parseRosterTable } from '../../teaching/class/roster/roster-table.ts';
import type { ClassSettings } from '../../teaching/class/storage/settings.ts';
import { writeResults } from '../../teaching/class/output/write-results.ts';
import { codeFor, readScores, requestFor } from './fake-class.ts';
import type { ClassArguments } from '../../teaching/class/planning/class-arguments.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
export const tasks = [
  fakeTask('task-01-one', { file: 'one.ts', exports: ['one'] }),
  fakeTask('task-02-two', { file: 'two.ts', exports: ['two'] }),
  fakeTask('unassigned-elective'),
];

/** File contents by path. For a `.ts` file, a number stands for code that earns so many points. */
export type Files = Readonly<Record<string, string | number | Buffer>>;

interface Options
  extends
    Partial<
      Pick<ClassArguments, 'due' | 'zone' | 'latePenalty' | 'grace' | 'allLate' | 'teams' | 'column' | 'out' | 'format'>
    >,
    Pick<ClassSettings, 'takesBest' | 'choices' | 'manualMarks'> {
  /** The roster's contents. */
  readonly people?: string | Buffer;
  /** The settings of the run before. */
  readonly earlier?: ClassSettings;
  readonly bothTasks?: boolean;
  /** Task 2 is assigned alone, and also runs the code of task 1. */
  readonly isCapstone?: boolean;
}

/** Runs submitted files through every stage of `grade class`, with a fake runner. */
export async function runClass(files: Files, options: Options = {}) {
  const { people, teams = false, column = null, earlier, out = scratchFolder() } = options;
  const folder = scratchFolder();
  for (const [path, contents] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), typeof contents === 'number' ? textFor(path, contents) : contents);
  }
  const table = people === undefined ? undefined : parseRosterTable(Buffer.from(people));
  const baseSettings = {
    tasks: (options.isCapstone ? tasks.slice(1, 2) : tasks.slice(0, options.bothTasks ? 2 : 1)).map(({ id }) => id),
    takesBest: options.takesBest,
    choices: options.choices,
    manualMarks: options.manualMarks,
    roster: table && {
      table,
      teams,
      column,
      ...(earlier?.roster && { earlierCells: carryCells(earlier.roster, earlier.deadline, table) }),
    },
    deadline: resolveDeadline(options, undefined),
  };
  const { entrants, ...plan } = planClass(
    await readDownload(folder, ['one.ts', 'two.ts'], createRosterMatchScorer(baseSettings.roster)),
    baseSettings,
  );
  const gradedSources: string[] = [];
  const request = {
    ...(await requestFor(folder, out, gradedSources)),
    root,
    entrants,
    tasks: tasks.map((task, i) => (options.isCapstone && i === 1 ? { ...task, own: tasks.slice(0, 1) } : task)),
    chosen: baseSettings.tasks,
  };
  await gradeClass(request, { signal: new AbortController().signal, onDone: () => undefined });
  const settings = { ...request.options, shard: null, ...baseSettings, ...plan };
  const { gradebook, results } = await writeResults({ ...request, settings, formats: parseFormats(options.format) });
  const scores = readScores(out);
  return {
    out,
    gradedSources,
    scores,
    gradebook,
    settings,
    results,
    rows: results.rows,
    /** The reasons for held marks, one for each line. */
    held: groupHolds(results.rows)
      .map(({ rows, hold }) => `${rows.map(describeRow).join(', ')}: ${hold.why}`)
      .join('\n'),
    warnings: results.warnings.map(({ text }) => text).join('\n'),
    /** Such as `Ada King=20`, sorted; a row without a name has its first cell in brackets. */
    marks: scores.map(({ name, submission, points }) => `${name || `[${submission}]`}=${points}`).sort(),
  };
}

function textFor(path: string, points: number): string {
  return path.endsWith('.ts') ? codeFor(points, path.includes('two.') ? 'two' : 'one') : 'no code';
}
