import { readdir, readFile, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { suitePrints } from '../class/fingerprint.ts';
import { gradeClass } from '../class/grade-class.ts';
import { removeDrafts } from '../class/put-file.ts';
import { timeOf } from '../class/handed-out.ts';
import { keyOf, readRoster, type Entrant, type Roster } from '../class/roster.ts';
import { readSettings, seedWords, writeSettings, type ClassSettings } from '../class/settings.ts';
import { dealtTo, parseShard, type Shard } from '../class/shard.ts';
import { gatherTimes } from '../class/stopwatch.ts';
import { withinDue } from '../class/within-due.ts';
import { discover } from '../pipeline/discover.ts';
import { exitCodes, type ExitCode } from '../pipeline/report/exit-code.ts';
import { escapeText } from '../pipeline/report/escape.ts';
import { plural } from '../pipeline/report/plural.ts';
import { progressBar } from '../pipeline/report/progress-bar.ts';
import { run } from '../pipeline/run.ts';
import { chosenTasks } from './chosen-tasks.ts';
import { addClassMerge } from './class-merge.ts';
import { chosenFormats, knownMistakes, newFolder, outputOptions, tellResults } from './class-output.ts';
import { interruptible } from './interruptible.ts';
import { chosenIsolation } from './isolation.ts';
import { runOptions, suiteOptions, type RunArguments } from './options.ts';
import type { AddCommand, Session } from './session.ts';
import { shownPath } from './shown-path.ts';
import { UsageError } from './usage-error.ts';

const STATUS_LINE_MS = 30_000;

const { seeds, seed, unsafe } = runOptions;

const classOptions = {
  ...outputOptions,
  tasks: { type: 'string', requiresArg: true, default: 'all', describe: 'Grade these tasks only, such as 3,4' },
  people: {
    type: 'string',
    requiresArg: true,
    describe: 'A list of the class, a CSV file: names and groups for the table, and who has handed in nothing',
  },
  due: {
    type: 'string',
    requiresArg: true,
    describe: 'Take what came last before this date, such as 2026-12-20 or "2026-12-20 18:00"',
  },
  only: { type: 'string', requiresArg: true, describe: 'Grade this submission only' },
  shard: {
    type: 'string',
    requiresArg: true,
    describe: 'Grade one part of the class, such as 2/4; `class merge` puts the parts together',
  },
  seeds,
  seed: { ...seed, describe: 'First seed; drawn and printed unless given' },
  unsafe: { ...unsafe, describe: 'Do without the fence around the submissions' },
} as const;

interface ClassArguments extends Pick<RunArguments, 'seed' | 'seeds' | 'unsafe'> {
  readonly folder: string;
  readonly out: string;
  readonly format?: string | undefined;
  readonly tasks: string;
  readonly people?: string | undefined;
  readonly due?: string | undefined;
  readonly only?: string | undefined;
  readonly shard?: string | undefined;
}

export const addClass: AddCommand = (yargs, session, finish) =>
  yargs.command('class', 'Grade the submissions of a class, which nobody has to trust', (command) => {
    addClassMerge(command, session, finish);
    return command.command(
      '$0 <folder>',
      'Grade every submission in a folder, as your course’s system hands them out',
      (grade) =>
        grade
          .positional('folder', {
            type: 'string',
            demandOption: true,
            describe: 'The submissions; nothing in it is changed',
          })
          .options(classOptions)
          .example([
            ['$0 class submissions --out results', 'Everybody; the same command again continues where it stopped'],
            ['$0 class submissions --out results --tasks 3,4', 'Two tasks'],
            [
              '$0 class submissions --out results --people class.csv --due 2026-12-20',
              'With names and groups, and what came in time',
            ],
            ['$0 class submissions --out appeal --only ada --seed 7341', 'One submission again, from the same seed'],
          ]),
      async (args) => finish(await gradeSubmissions(session, args)),
    );
  });

interface Plan {
  readonly out: string;
  readonly settings: ClassSettings;
  /** The submissions that are to be graded here. */
  readonly entrants: readonly Entrant[];
}

/** What was asked for, together with what an earlier run has settled. Told before anything is graded when it can't be meant so. */
async function planOf(session: Session, args: ClassArguments): Promise<Plan> {
  const folder = await existingFolder(session, args.folder);
  const out = await newFolder(session, args.out, [folder]);
  const earlier = await readSettings(out);
  const chosen = await chosenTasks(session, args.tasks.split(','));
  const { entrants, refused } = await rosterOf(session, args, folder);
  const settings: ClassSettings = {
    ...seedsOf(args, earlier),
    tasks: chosen.map(({ id }) => id),
    shard: shardOf(args, earlier),
    submissions: entrants.map(({ id }) => id),
    refused,
  };
  if (entrants.length === 0)
    throw new UsageError(
      `${args.folder} has no submissions: each is a folder with \`tasks\` in it, or a zip of that.${refused.length > 0 ? ` ${refused[0]?.name ?? ''} ${refused[0]?.why ?? ''}.` : ''}`,
    );
  // Of a small class in many parts, some have nobody.
  const mine = dealtTo(settings.shard, entrants).filter((one) => args.only === undefined || isCalled(one, args.only));
  if (args.only !== undefined && mine.length === 0)
    throw new UsageError(`${args.folder} has no submission \`${args.only}\`.`);
  return { out, settings, entrants: mine };
}

async function gradeSubmissions(session: Session, args: ClassArguments): Promise<ExitCode> {
  const { root, cwd, terminal, toolkit } = session;
  const formats = chosenFormats(args.format);
  const { out, settings, entrants } = await planOf(session, args);
  const host = await chosenIsolation(session, { isolated: true, unsafe: args.unsafe });
  if (!host) throw new Error('A class is always graded in isolation.');
  await removeDrafts(out);
  await writeSettings(out, settings);
  terminal.note(
    `${plural(entrants.length, 'submission')}, first seed ${settings.firstSeed} (the same tests again: ${seedWords(settings)}).`,
  );

  const options = { firstSeed: settings.firstSeed, seeds: settings.seeds };
  const { tasks } = await discover(root);
  const [top, inTasks, suites, mistakes] = await Promise.all([
    readdir(root),
    readdir(join(root, 'tasks')),
    suitePrints(root, tasks),
    knownMistakes(session),
  ]);
  const { unjudged, isInterrupted } = await interruptible(async (signal) => ({
    unjudged: await gradeClass(
      {
        root,
        out,
        run: (handedIn, listener) => run({ root, tasks: handedIn, options, toolkit, host, children: 1, ...listener }),
        entrants,
        tasks,
        chosen: settings.tasks,
        known: { top, tasks: inTasks },
        suites,
        options,
        mistakes,
      },
      { signal, onDone: progressTeller(session, entrants.length) },
    ),
    isInterrupted: signal.aborted,
  })).finally(() => terminal.status(null));
  if (isInterrupted) {
    terminal.note(
      `Interrupted. What was graded is kept in ${shownPath({ cwd }, out)}: run the same command again, and it continues.`,
    );
    return exitCodes.interrupted;
  }
  await gatherTimes([out], out);
  await tellResults(session, { out, settings, tasks, mistakes, suites, formats });
  if (unjudged.length === 0) return exitCodes.passed;
  for (const { id, why } of unjudged)
    terminal.note(escapeText(`The grader itself is at fault, and ${id} has no result. ${why}`));
  terminal.note('Run the same command again: the others are done.');
  return exitCodes.graderError;
}

/** A Mac writes an accent as a letter of its own. */
function isCalled({ id, name, attempts }: Entrant, typed: string): boolean {
  return [id, name ?? id, ...attempts.map((one) => one.name)].some((one) => keyOf(one) === keyOf(typed));
}

/** Who has handed in what, by the names of the files, by the date and by the list of the class. */
async function rosterOf(
  { root, cwd }: Session,
  { people: list, due }: ClassArguments,
  folder: string,
): Promise<Roster> {
  const { tasks } = await discover(root);
  let roster = await readRoster(
    folder,
    tasks.map(({ manifest }) => manifest.file),
  );
  const dueAt = due === undefined ? null : timeOf(due);
  if (due !== undefined && dueAt === null)
    throw new UsageError(
      `--due needs a date, such as --due 2026-12-20 or --due "2026-12-20 18:00", and not \`${due}\`.`,
    );
  if (dueAt !== null) roster = withinDue(roster, dueAt);
  if (list === undefined) return roster;
  const bytes = await readFile(resolve(cwd, list)).catch(() => null);
  if (!bytes) throw new UsageError(`${list} can't be read. Name the list of the class, saved as CSV.`);
  const { readPeople, withPeople } = await import('../class/people.ts');
  const people = readPeople(bytes);
  if ('problem' in people)
    throw new UsageError(`${list} can't be understood as a list of the class. ${people.problem}`);
  return withPeople(roster, people);
}

async function existingFolder({ cwd }: Session, typed: string): Promise<string> {
  const folder = resolve(cwd, typed);
  if (/\.zip$/i.test(typed) && (await stat(folder).catch(() => null))?.isFile())
    throw new UsageError(`${typed} is still packed: unpack it, and name the folder.`);
  if ((await stat(folder).catch(() => null))?.isDirectory()) return folder;
  throw new UsageError(`There is no folder ${typed}. Name the one that has the submissions in it.`);
}

/** A class that goes on keeps its seeds: whoever is graded later gets the same tests. */
function seedsOf(
  { seed: firstSeed, seeds: runs, shard }: ClassArguments,
  earlier: ClassSettings | null,
): Pick<ClassSettings, 'firstSeed' | 'seeds'> {
  // Drawn on each machine, they would differ.
  if (!earlier && shard !== undefined && firstSeed === undefined)
    throw new UsageError(
      'The parts of a class need the same seed: give each --shard the same --seed, such as --seed 7341.',
    );
  if (!earlier) return suiteOptions({ seeds: runs, seed: firstSeed, fresh: firstSeed === undefined });
  const wanted = suiteOptions({ seeds: runs, seed: firstSeed });
  const agrees =
    (firstSeed === undefined || wanted.firstSeed === earlier.firstSeed) &&
    (runs === undefined || wanted.seeds === earlier.seeds);
  if (agrees) return { firstSeed: earlier.firstSeed, seeds: earlier.seeds };
  throw new UsageError(`This class was graded with ${seedWords(earlier)}. For others, name a new folder with --out.`);
}

function shardOf({ shard: typed }: ClassArguments, earlier: ClassSettings | null): Shard | null {
  const shard = typed === undefined ? null : parseShard(typed);
  if (typed !== undefined && !shard)
    throw new UsageError(`--shard needs a part and how many there are, such as --shard 2/4, and not \`${typed}\`.`);
  if (!earlier || JSON.stringify(shard) === JSON.stringify(earlier.shard)) return shard;
  const there = earlier.shard ? `part ${earlier.shard.index}/${earlier.shard.of}` : 'the whole class';
  throw new UsageError(`The results in --out are of ${there}. Each part needs a folder of its own.`);
}

/** A line that is written over; where nobody watches, one now and then. */
function progressTeller({ terminal }: Session, of: number): (id: string) => void {
  let done = 0;
  let toldAtMs = performance.now();
  return (id) => {
    done += 1;
    const line = `${progressBar(done, of)}  ${escapeText(id)}`;
    terminal.status(line);
    if (process.stderr.isTTY || performance.now() - toldAtMs < STATUS_LINE_MS) return;
    toldAtMs = performance.now();
    terminal.note(line);
  };
}
