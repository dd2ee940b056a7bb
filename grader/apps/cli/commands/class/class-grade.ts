import { resolve } from 'node:path';
import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import { exitCodes, type ExitCode } from '../../../../grading/results/exit-code.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import { progressBar } from '../../../../learning/report/terminal/layout/progress-bar.ts';
import { wrap } from '../../../../learning/report/terminal/layout/wrap.ts';
import { gradeClass } from '../../../../teaching/class/grading/grade-class.ts';
import { mergeTimes } from '../../../../teaching/class/grading/stopwatch.ts';
import { sortAndTruncate } from '../../../../teaching/class/list-names.ts';
import { manualMarksOf } from '../../../../teaching/class/marking/manual-marks.ts';
import { describeSettings, withoutOthersOverrides } from '../../../../teaching/class/output/describe-settings.ts';
import type { ClassArguments } from '../../../../teaching/class/planning/class-arguments.ts';
import {
  openClassRun,
  findSubmissionsToRun,
  withoutFaultyTasks,
  storePlan,
} from '../../../../teaching/class/planning/class-run.ts';
import { resolveFolders, type ClassFolders } from '../../../../teaching/class/planning/folders.ts';
import { makePlan } from '../../../../teaching/class/planning/make-plan.ts';
import { currentGrader, describeGrader } from '../../../../teaching/class/storage/grader-version.ts';
import { readSettings, formatSeedOptions, type OmittedTest } from '../../../../teaching/class/storage/settings.ts';
import { findChangedTasks, isTestedBy, readStored } from '../../../../teaching/class/storage/stored.ts';
import type { Entrant } from '../../../../teaching/class/uploads/download.ts';
import { requireIsolation } from '../../actions/isolation.ts';
import { resolveTasks } from '../../actions/resolve-tasks.ts';
import { warnOfUnlistedSuites } from '../../actions/warn-of-unlisted-suites.ts';
import type { CommandContext } from '../../command-context.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { shownPath } from '../../terminal/shown-path.ts';
import { checkClassTests } from './class-check.ts';
import { withResultsLock } from './class-lock.ts';
import { parseFormats, tryLoadMistakes, reportAppeal, reportClassResults } from './class-output.ts';

/** `grade class`: grades a folder of submissions and writes the scores and reports. */
export async function gradeSubmissions(context: CommandContext, args: ClassArguments): Promise<ExitCode> {
  const folders = await resolveFolders(context, args);
  return withResultsLock(context, folders.out, () => gradeIntoFolder(context, args, folders));
}

async function gradeIntoFolder(
  context: CommandContext,
  args: ClassArguments,
  folders: ClassFolders,
): Promise<ExitCode> {
  const { cwd, terminal } = context;
  const formats = parseFormats(args.format);
  const plan = await makePlan(
    {
      ...context,
      resolveTasks: (selectors) => resolveTasks(context, selectors),
      onStoredTasks: (ids) => terminal.note(`Using the stored --tasks ${ids.map(shortId).join(',')}.`),
    },
    args,
    folders,
  );
  const { out, source, settings, entrants, isAppeal } = plan;
  await warnOfUnlistedSuites(context, settings.tasks);
  const host = await requireIsolation(context, args.unsafe).catch((error: unknown) => {
    if (error instanceof UsageError) return error;
    throw error;
  });
  const lacksSandbox = host instanceof UsageError;

  const classRun = await openClassRun(
    { ...context, host: lacksSandbox ? null : host, loadMistakes: () => tryLoadMistakes(context) },
    args,
    plan,
  );
  const { request, opened, toGrade } = classRun;
  const { tasks, mistakes, suiteFingerprints } = request;
  const mustRun = lacksSandbox ? await findSubmissionsToRun(classRun) : [];
  if (lacksSandbox && mustRun.length > 0) {
    if (await readSettings(out))
      terminal.note(
        escapeText(
          `Some code of ${sortAndTruncate(mustRun).join(', ')} has no report from this workbook's tests, so it has to run.`,
        ),
      );
    throw host;
  }
  if (lacksSandbox) terminal.note('There is no sandbox here, so no code runs. The stored test results are used.');
  const check = lacksSandbox ? { faults: [] } : await checkClassTests(context, classRun, source, host);
  if ('exitCode' in check) return check.exitCode;
  await storePlan(plan);
  terminal.note(
    `${plural(entrants.length, 'submission')}, first seed ${settings.firstSeed} (repeat with ${formatSeedOptions(settings)}).`,
  );
  const ids = entrants.map(({ id }) => id);
  for (const line of describeSettings(isAppeal ? withoutOthersOverrides(settings, ids) : settings))
    terminal.note(wrap(escapeText(line), terminal.width).join('\n'));
  if (settings.roster && args.people === undefined) terminal.note('Using the stored roster.');

  await reportOutdatedResults(context, source, toGrade, suiteFingerprints, settings.omittedTests);
  const { graderErrors, isInterrupted } = await interruptible(async (signal) => ({
    graderErrors: await gradeClass(
      withoutFaultyTasks(request, check.faults),
      { signal, onDone: progressReporter(context, entrants.length) },
      opened,
    ),
    isInterrupted: signal.aborted,
  })).finally(() => terminal.status(null));
  if (isInterrupted) {
    terminal.note(
      `Interrupted. The results so far are saved in ${shownPath({ cwd }, out)}. Run the same command again to resume.`,
    );
    return exitCodes.interrupted;
  }
  await mergeTimes([out], out);
  const output = { out, settings, tasks, mistakes, formats };
  if (isAppeal && args.settings !== undefined) {
    // The folder may have outdated results of earlier appeals.
    const stored = await readStored(out, ids[0] ?? '');
    const fingerprints = (stored && (await request.keptFingerprints?.(stored))) ?? suiteFingerprints;
    await reportAppeal(context, { ...output, suiteFingerprints: fingerprints }, ids, args.settings);
    await reportChangedCode(context, args.settings, out, entrants);
  } else await reportClassResults(context, output, args.only === undefined ? [] : ids);
  const isSettled = (id: string): boolean => lacksSandbox || manualMarksOf(settings, id).every(Boolean);
  for (const { id, why } of graderErrors)
    terminal.note(
      escapeText(
        isSettled(id)
          ? `The mark that you set counts, although ${id} has no test results. ${why}`
          : `Internal grader error: ${id} has no result. ${why}`,
      ),
    );
  if (graderErrors.every(({ id }) => isSettled(id))) return exitCodes.passed;
  terminal.note(
    'Run the same command again to retry, or set the mark with --only, --mark and --reason. The other results are saved.',
  );
  return exitCodes.graderError;
}

/** Warns before stored marks are replaced because the tests have changed, and not the students' code. */
export async function reportOutdatedResults(
  { cwd, terminal }: CommandContext,
  folder: string,
  submissions: readonly string[],
  suiteFingerprints: ReadonlyMap<string, string>,
  omittedTests: readonly OmittedTest[] = [],
): Promise<void> {
  const graders: string[] = [];
  for (const id of submissions) {
    const stored = await readStored(folder, id);
    // The instructor expects a task to be graded again after omitting one of its tests.
    const tasks = (stored?.tasks ?? []).filter(
      ({ result }) =>
        !omittedTests.some(({ task, test }) => task === result.task && result.tests.some(({ name }) => name === test)),
    );
    if (stored && !isTestedBy(suiteFingerprints, { ...stored, tasks })) graders.push(describeGrader(stored.gradedBy));
  }
  if (graders.length === 0) return;
  const [earlier, current] = [[...new Set(graders)].join(' and '), describeGrader(currentGrader)];
  const regrading =
    earlier === current ? 'This run grades again' : `They came from ${earlier}. This run grades again with ${current}`;
  const warning = `The tests, the hints, the grader or Node.js have changed since ${shownPath({ cwd }, folder)} got the results of ${plural(graders.length, 'submission')}. ${regrading}, so marks may change, above all for unfinished files. To keep the earlier marks, grade with the earlier version of the workbook.`;
  terminal.note(wrap(escapeText(warning), terminal.width).join('\n'));
}

/** Warns if a regraded submission's code differs from the original grading, since its mark may then differ too. */
export async function reportChangedCode(
  { cwd, terminal }: CommandContext,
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

const STATUS_LINE_MS = 30_000;

/** Updates the status line. Without a terminal, prints a line at intervals. */
export function progressReporter({ terminal }: CommandContext, total: number): (id: string) => void {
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
