import { readdir, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { assignedPoints } from '../../../class/marking/class-results.ts';
import { followRenames } from '../../../class/deadlines/deadline.ts';
import { describeSettings } from '../../../class/output/describe-settings.ts';
import { readDownload, type Download, type Entrant } from '../../../class/uploads/download.ts';
import {
  createEarlierReader,
  createFingerprintsFor,
  withStoredFingerprints,
} from '../../../class/storage/earlier-results.ts';
import { fileNameKey } from '../../../class/file-name-key.ts';
import { fingerprintSuites } from '../../../class/storage/fingerprint.ts';
import { findUngraded, gradeClass, type ClassRequest } from '../../../class/grading/grade-class.ts';
import { currentGrader, describeGrader } from '../../../class/storage/grader-version.ts';
import { sortAndTruncate } from '../../../class/list-names.ts';
import { describeLostExtensions } from '../../../class/deadlines/lost-extensions.ts';
import { findMembersNamed } from '../../../class/marking/manual-marks.ts';
import { readMergeBases, readState, writeMergeBases } from '../../../class/storage/merge-base.ts';
import { hasAssignmentOnlySettings } from '../../../class/storage/other-assignment.ts';
import {
  findOthersAffected,
  findOthersDisplaced,
  findRescaledTask,
  hasOtherResults,
  withEarlierFingerprints,
} from '../../../class/grading/partial-regrade.ts';
import { planClass, createRosterMatchScorer, type ClassPlan } from '../../../class/grading/plan-class.ts';
import { removeDrafts } from '../../../class/storage/put-file.ts';
import {
  readSettings,
  formatSeedOptions,
  writeSettings,
  type ClassSettings,
  type Roster,
} from '../../../class/storage/settings.ts';
import { selectShard } from '../../../class/grading/shard.ts';
import { mergeTimes } from '../../../class/grading/stopwatch.ts';
import { findChangedTasks, isTestedBy, readStored } from '../../../class/storage/stored.ts';
import { suggestNames } from '../../../class/grading/suggest-names.ts';
import type { Task } from '../../../results/model.ts';
import { exitCodes, type ExitCode } from '../../../results/exit-code.ts';
import { escapeText } from '../../../support/escape.ts';
import { plural } from '../../../support/plural.ts';
import { progressBar } from '../../../report/terminal/progress-bar.ts';
import { wrap } from '../../../report/terminal/wrap.ts';
import { run } from '../../../runner/run-once.ts';
import { isElective, shortId } from '../../../workbook/task-id.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { resolveTasks } from '../../actions/resolve-tasks.ts';
import { readAttemptedTasks, requireSameAssignment, requireSameDownload } from './class-assignment.ts';
import { resolveChoices } from './class-choices.ts';
import { resolveManualMarks } from './class-marks.ts';
import type { ClassArguments } from './class-options.ts';
import {
  parseFormats,
  printNotices,
  tryLoadMistakes,
  resolveOutputFolder,
  requireSettings,
  reportClassResults,
} from './class-output.ts';
import { listOverrides, requireOverridesKept } from './class-overrides.ts';
import {
  resolveDeadline,
  resolveIndividualDeadline,
  resolveRoster,
  resolveSeeds,
  resolveShard,
} from './class-settings.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { resolveIsolation } from '../../actions/isolation.ts';
import type { Session } from '../../session.ts';
import { shownPath } from '../../terminal/shown-path.ts';

const STATUS_LINE_MS = 30_000;

interface Plan {
  readonly out: string;
  readonly settings: ClassSettings;
  /** The submissions to grade, after applying `--shard` and `--only`. */
  readonly entrants: readonly Entrant[];
  /** The run repeats one submission's grading in another folder. */
  readonly isAppeal: boolean;
}

/** `grade class`: grades a folder of submissions and writes the scores and reports. */
export async function gradeSubmissions(session: Session, args: ClassArguments): Promise<ExitCode> {
  const { root, cwd, terminal, toolkit } = session;
  const formats = parseFormats(args.format);
  const { tasks } = await session.loadTasks();
  const { out, settings, entrants, isAppeal } = await makePlan(session, args, tasks);
  const host = await resolveIsolation(session, { isolated: true, unsafe: args.unsafe }).catch((error: unknown) => {
    if (error instanceof UsageError) return error;
    throw error;
  });
  if (!host) throw new Error('A class is always graded in isolation.');
  const lacksSandbox = host instanceof UsageError;

  const options = { firstSeed: settings.firstSeed, seeds: settings.seeds };
  const source = args.settings === undefined ? out : resolve(cwd, args.settings);
  const [rootEntries, suiteFingerprints, mistakes, readEarlier] = await Promise.all([
    readdir(root),
    fingerprintSuites(root, tasks),
    tryLoadMistakes(session),
    // A late file moves submissions to other shards, which find their results in the merged folder.
    createEarlierReader(settings.shard && !isAppeal ? [out, source] : [out], settings.submissions),
  ]);
  const fingerprintsFor = createFingerprintsFor(root, tasks);
  const request: ClassRequest = {
    root,
    out,
    run: (submitted, listener) =>
      lacksSandbox
        ? Promise.reject(host)
        : run({ root, tasks: submitted, options, toolkit, host, children: 1, ...listener }),
    entrants,
    tasks,
    chosen: settings.tasks,
    // An installed package lacks these two files of a clone.
    rootNames: [...rootEntries, 'package-lock.json', 'vitest.config.ts'],
    suiteFingerprints,
    options,
    mistakes,
    readEarlier,
    ...(lacksSandbox && { keptFingerprints: fingerprintsFor }),
    ...(args.mark !== undefined && { keptFingerprints: withStoredFingerprints(fingerprintsFor, tasks) }),
  };
  const toGrade = request.keptFingerprints ? await findUngraded(request) : entrants.map(({ id }) => id);
  if (lacksSandbox && toGrade.length > 0) {
    if (await readSettings(out))
      terminal.note(
        escapeText(
          `Some code of ${sortAndTruncate(toGrade).join(', ')} has no report from this workbook’s tests, so it has to run.`,
        ),
      );
    throw host;
  }
  if (lacksSandbox) terminal.note('There is no sandbox here, so no code runs. The stored test results are used.');
  const stored = await readSettings(source);
  await removeDrafts(out);
  await writeSettings(out, settings);
  // Without --settings, a shard's options are meant to replace those of the merged folder.
  if (settings.shard)
    await writeMergeBases(
      out,
      stored && !stored.shard ? [...(await readMergeBases(out)), await readState(source, stored)] : [],
    );
  terminal.note(
    `${plural(entrants.length, 'submission')}, first seed ${settings.firstSeed} (repeat with ${formatSeedOptions(settings)}).`,
  );
  for (const line of describeSettings(settings)) terminal.note(wrap(escapeText(line), terminal.width).join('\n'));
  if (settings.roster && args.people === undefined)
    terminal.note('Using the stored roster. Pass --people to read the file again.');
  printNotices(session, describeLostExtensions(stored?.roster, settings));

  await reportOutdatedResults(session, source, toGrade, suiteFingerprints);
  const { graderErrors, isInterrupted } = await interruptible(async (signal) => ({
    graderErrors: await gradeClass(request, { signal, onDone: progressReporter(session, entrants.length) }),
    isInterrupted: signal.aborted,
  })).finally(() => terminal.status(null));
  if (isInterrupted) {
    terminal.note(
      `Interrupted. The results so far are saved in ${shownPath({ cwd }, out)}. Run the same command again to resume.`,
    );
    return exitCodes.interrupted;
  }
  await mergeTimes([out], out);
  await reportClassResults(session, {
    out,
    settings,
    tasks,
    mistakes,
    formats,
    isAppeal,
    // The folder may have outdated results of earlier appeals.
    ...(isAppeal && !lacksSandbox && { suiteFingerprints }),
  });
  if (args.settings !== undefined && args.only !== undefined)
    await reportChangedCode(session, args.settings, out, entrants);
  if (graderErrors.length === 0) return exitCodes.passed;
  for (const { id, why } of graderErrors)
    terminal.note(escapeText(`Internal grader error: ${id} has no result. ${why}`));
  terminal.note('Run the same command again to retry. The other results are saved.');
  return exitCodes.graderError;
}

/** Warns before stored marks are replaced because the tests have changed, and not the students' code. */
async function reportOutdatedResults(
  { cwd, terminal }: Session,
  folder: string,
  submissions: readonly string[],
  suiteFingerprints: ReadonlyMap<string, string>,
): Promise<void> {
  const graders: string[] = [];
  for (const id of submissions) {
    const stored = await readStored(folder, id);
    if (stored && !isTestedBy(suiteFingerprints, stored)) graders.push(describeGrader(stored.gradedBy));
  }
  if (graders.length === 0) return;
  const warning = `The tests, the grader or Node.js have changed since ${shownPath({ cwd }, folder)} got the results of ${plural(graders.length, 'submission')}. They came from ${[...new Set(graders)].join(' and ')}. This run grades again with ${describeGrader(currentGrader)}, so marks may change, above all for unfinished files. To keep the earlier marks, grade with the earlier version of the workbook.`;
  terminal.note(wrap(escapeText(warning), terminal.width).join('\n'));
}

/** Warns if a regraded submission's code differs from the original grading, since its mark may then differ too. */
async function reportChangedCode(
  { cwd, terminal }: Session,
  original: string,
  out: string,
  entrants: readonly Entrant[],
): Promise<void> {
  for (const { id } of entrants) {
    const [before, after] = await Promise.all([readStored(resolve(cwd, original), id), readStored(out, id)]);
    for (const task of before && after ? findChangedTasks(before, after) : [])
      terminal.print([
        escapeText(`Check ${id}: the code of ${shortId(task)} differs from the code graded in ${original}.`),
      ]);
  }
}

/** Combines the options with the stored settings. Throws a UsageError for bad input, before anything is written. */
async function makePlan(session: Session, args: ClassArguments, tasks: readonly Task[]): Promise<Plan> {
  const folder = await requireFolder(session, args.folder);
  const out = await resolveOutputFolder(session, args.out, [folder]);
  const earlier = await readSettings(out);
  const copied = args.settings === undefined ? null : await requireSettings(session, args.settings);
  const stored = copied ?? earlier;
  const seeds = resolveSeeds(args, stored);
  if (earlier && formatSeedOptions(earlier) !== formatSeedOptions(seeds))
    throw new UsageError(
      `${args.out} belongs to another assignment or class than ${args.settings}. Nothing was changed. Choose a new folder with --out.`,
    );
  const shard = resolveShard(args, earlier);
  const defaultTasks = (args.only === undefined ? copied : stored)?.tasks ?? ['all'];
  const chosen = (await resolveTasks(session, args.tasks?.split(',') ?? defaultTasks)).map(({ id }) => id);
  const dropsElective = earlier?.tasks.some((id) => isElective(id) && !chosen.includes(id));
  if (earlier && args.tasks === undefined && (earlier.tasks.length < chosen.length || dropsElective))
    session.terminal.note(
      `Without --tasks, all tasks are graded${dropsElective ? ', but no electives' : ''}. The last run had --tasks ${earlier.tasks.map(shortId).join(',')}.`,
    );
  const roster = await resolveRoster(session.cwd, args, stored?.roster);
  const download = await requireSubmissions(folder, args.folder, tasks, roster);

  const only =
    args.only === undefined
      ? null
      : findSubmissions(download, planClass(download, { tasks: chosen, roster }), args.only);
  const selectedIds = selectShard(shard, download.entrants)
    .map(({ id }) => id)
    .filter((id) => only?.includes(id) ?? true);
  // A student without a submission can still get a mark.
  if (only && selectedIds.length === 0 && args.mark === undefined)
    throw new UsageError(
      escapeText(
        `${args.folder} has no submission \`${args.only}\`.${only.length > 0 ? ' It is in another shard.' : suggestNames(args.only ?? '', planClass(download, { tasks: chosen, roster }))}`,
      ),
    );
  const storedDeadline = stored?.deadline && followRenames(stored.deadline, download.entrants);
  const deadline =
    only && storedDeadline
      ? resolveIndividualDeadline(args, storedDeadline, only)
      : resolveDeadline(args, storedDeadline);

  const selected = new Set(selectedIds);
  const rules = { tasks: chosen, deadline, roster, takesBest: (args.takeBest ?? stored?.takesBest) || undefined };
  const choices =
    args.choose === undefined
      ? stored?.choices
      : await resolveChoices(args.choose, stored?.choices ?? [], {
          root: session.root,
          tasks,
          assigned: chosen,
          entrants: planClass(download, rules).entrants.filter(({ id }) => only?.includes(id)),
        });
  const { entrants, ...plan } = planClass(download, { ...rules, choices });
  const isCopy = args.settings !== undefined && resolve(session.cwd, args.settings) !== resolve(session.cwd, args.out);
  const marks = resolveManualMarks(args, stored?.manualMarks ?? [], {
    ...plan,
    roster,
    selected: selectedIds,
    total: assignedPoints(rules, tasks),
    isAppeal: isCopy,
  });
  const copiedOverrides = isCopy && copied ? listOverrides(copied) : earlier?.copiedOverrides;
  const settings = {
    ...seeds,
    ...rules,
    shard,
    choices,
    copiedOverrides,
    ...(marks.length > 0 && { manualMarks: marks }),
    ...plan,
  };
  const requireSameAs = (results: string): Promise<void> =>
    requireSameAssignment(session, results, settings, () => readAttemptedTasks(session, entrants, chosen));
  // An appeal's folder is replaced from `--settings`, so it has no class of its own to protect.
  const isAppeal = isCopy && only !== null;
  if (!isAppeal) await requireSameAs(args.out);
  if (!isAppeal && earlier) await requireSameDownload(session, args, earlier, download.entrants);
  if (args.settings !== undefined && copied && hasAssignmentOnlySettings(copied)) await requireSameAs(args.settings);
  if (isCopy && earlier) requireOverridesKept(args.out, earlier, settings);
  const isConfined = only && earlier && !isCopy && (await hasOtherResults(out, only, earlier));
  const rescaled = isConfined && (await findRescaledTask(out, earlier, tasks));
  if (rescaled)
    throw new UsageError(
      `With --only, nothing may change for others, but the points of ${shortId(rescaled.id)} have changed since they were graded. Grade the whole class first, or use the earlier version of the workbook.`,
    );
  return {
    out,
    isAppeal,
    settings: isConfined ? confineToSelected(only, settings, earlier, download) : settings,
    entrants: entrants.filter(({ id }) => selected.has(id)),
  };
}

/** Keeps the results of everybody else. Throws a UsageError if the options or the download would change them. */
function confineToSelected(
  only: readonly string[],
  settings: ClassSettings,
  earlier: ClassSettings,
  download: Download,
): ClassSettings {
  const affected = findOthersAffected(only, settings, earlier, download);
  if (affected.length > 0)
    throw new UsageError(
      `With --only, nothing may change for others, but these options would affect ${plural(affected.length, 'other submission')}, such as ${affected[0]}. Leave out --only, or the option that differs from the last run.`,
    );
  const displaced = findOthersDisplaced(only, settings, earlier);
  if (displaced.length > 0)
    throw new UsageError(
      escapeText(
        `With --only, nothing may change for others, but the submissions of ${sortAndTruncate(displaced).join(', ')} are missing or not the ones graded before. Nothing was changed. Check that the submissions and --out belong to the same assignment. If they do, run without --only first.`,
      ),
    );
  return withEarlierFingerprints(only, settings, earlier);
}

async function requireSubmissions(
  folder: string,
  argument: string,
  tasks: readonly Task[],
  roster: Roster | undefined,
): Promise<Download> {
  const download = await readDownload(
    folder,
    tasks.map(({ manifest }) => manifest.file),
    createRosterMatchScorer(roster),
  );
  if (download.entrants.length > 0) return download;
  const [refused] = download.refused;
  throw new UsageError(
    `${argument} has no submissions. Each must be a folder or zip that contains \`tasks\`.${refused ? ` ${refused.name} ${refused.why}.` : ''}`,
  );
}

/** Returns the ids of the submissions that `--only` names: by their own id, or else by a file or an author. */
function findSubmissions(
  download: Download,
  { entrants, members = [] }: ClassPlan,
  argument: string,
): readonly string[] {
  const matches = (...names: readonly (string | undefined)[]): boolean =>
    names.some((name) => name && fileNameKey(name) === fileNameKey(argument));
  const exact = entrants.find(({ id }) => matches(id));
  if (exact) return [exact.id];
  // Search both lists, because the plan replaces the downloaded names with those on the roster. `senders` are the
  // authors as the course system names them.
  const byFile = [...download.entrants, ...entrants].filter(({ name, senders, attempts }) =>
    matches(name, ...[...senders, ...attempts].map((one) => one.name)),
  );
  const byAuthor = findMembersNamed(members, argument);
  return [...new Set([...byFile.map(({ id }) => id), ...byAuthor.flatMap(({ submission }) => submission ?? [])])];
}

async function requireFolder({ cwd }: Session, argument: string): Promise<string> {
  const folder = resolve(cwd, argument);
  if (/\.zip$/i.test(argument) && (await stat(folder).catch(() => null))?.isFile())
    throw new UsageError(`${argument} is a zip file. Extract it and pass the folder.`);
  if ((await stat(folder).catch(() => null))?.isDirectory()) return folder;
  throw new UsageError(`There is no folder ${argument}. Pass the folder that contains the submissions.`);
}

/** Updates the status line. Without a terminal, prints a line at intervals. */
function progressReporter({ terminal }: Session, total: number): (id: string) => void {
  let done = 0;
  let printedAtMs = performance.now();
  return (id) => {
    done += 1;
    const line = `${progressBar(done, total)}  ${escapeText(id)}`;
    terminal.status(line);
    if (terminal.hasStatusLine || performance.now() - printedAtMs < STATUS_LINE_MS) return;
    printedAtMs = performance.now();
    terminal.note(line);
  };
}
