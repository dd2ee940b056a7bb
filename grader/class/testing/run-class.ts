import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ClassArguments } from '../../cli/commands/class/class-options.ts';
import { parseFormats } from '../../cli/commands/class/class-output.ts';
import { resolveDeadline } from '../../cli/commands/class/class-settings.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { readDownload } from '../download.ts';
import { gradeClass } from '../grade-class.ts';
import { groupHolds } from '../notices.ts';
import { planClass, createRosterMatchScorer } from '../plan-class.ts';
import { parseRosterTable } from '../roster-table.ts';
import { writeResults } from '../write-results.ts';
import { readScores, requestFor } from './fake-class.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const tasks = [
  fakeTask('task-01-one', { file: 'one.ts' }),
  fakeTask('task-02-two', { file: 'two.ts' }),
  fakeTask('unassigned-elective'),
];

/** File contents by path. A number stands for a file that earns so many points. */
export type Files = Readonly<Record<string, string | number | Buffer>>;

interface Options extends Partial<
  Pick<ClassArguments, 'due' | 'zone' | 'latePenalty' | 'teams' | 'column' | 'out' | 'format'>
> {
  /** The roster's contents. */
  readonly people?: string | Buffer;
  readonly bothTasks?: boolean;
}

/** Runs submitted files through every stage of `grade class`, with a fake runner that gives a point per character. */
export async function runClass(files: Files, options: Options = {}) {
  const { people, teams = false, column = null, out = scratchFolder() } = options;
  const folder = scratchFolder();
  for (const [path, contents] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), typeof contents === 'number' ? 'x'.repeat(contents) : contents);
  }
  const baseSettings = {
    tasks: tasks.slice(0, options.bothTasks ? 2 : 1).map(({ id }) => id),
    roster: people === undefined ? undefined : { table: parseRosterTable(Buffer.from(people)), teams, column },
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
    tasks,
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
    rows: results.rows,
    /** The reasons for held marks, one for each line. */
    held: groupHolds(results.rows)
      .map(({ names, hold }) => `${names.join(', ')}: ${hold.why}`)
      .join('\n'),
    warnings: (plan.warnings ?? []).map(({ text }) => text).join('\n'),
    /** Such as `Ada King=20`, sorted; a row without a name has its first cell in brackets. */
    marks: scores.map(({ name, submission, points }) => `${name || `[${submission}]`}=${points}`).sort(),
  };
}
