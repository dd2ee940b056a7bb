import { readdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import { describeSettings, withoutOthersOverrides } from '../../../../teaching/class/output/describe-settings.ts';
import {
  createEarlierReader,
  createFingerprintsFor,
  withStoredFingerprints,
} from '../../../../teaching/class/storage/earlier-results.ts';
import { fingerprintSuites } from '../../../../teaching/class/storage/fingerprint.ts';
import { gradeClass, openClass, type ClassRequest } from '../../../../teaching/class/grading/grade-class.ts';
import { sortAndTruncate } from '../../../../teaching/class/list-names.ts';
import { manualMarksOf } from '../../../../teaching/class/marking/manual-marks.ts';
import { nextMergeBase, writeMergeBase } from '../../../../teaching/class/storage/merge-base.ts';
import { removeDrafts } from '../../../../teaching/class/storage/put-file.ts';
import { readSettings, formatSeedOptions, writeSettings } from '../../../../teaching/class/storage/settings.ts';
import { readStored } from '../../../../teaching/class/storage/stored.ts';
import { mergeTimes } from '../../../../teaching/class/grading/stopwatch.ts';
import { exitCodes, type ExitCode } from '../../../../grading/results/exit-code.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/plural.ts';
import { wrap } from '../../../../learning/report/terminal/wrap.ts';
import { run } from '../../../../grading/runner/run-once.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import { checkClassTests } from './class-check.ts';
import type { ClassArguments } from './class-options.ts';
import { parseFormats, tryLoadMistakes, reportAppeal, reportClassResults } from './class-output.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { describeFault } from '../../actions/check-tests.ts';
import { warnOfUnlistedSuites } from '../../actions/warn-of-unlisted-suites.ts';
import { resolveIsolation } from '../../actions/isolation.ts';
import type { Session } from '../../session.ts';
import { shownPath } from '../../terminal/shown-path.ts';
import { withResultsLock } from './class-lock.ts';
import { makePlan, resolveFolders, type ClassFolders } from './class-plan.ts';
import { progressReporter } from './class-progress.ts';
import { reportChangedCode, reportOutdatedResults } from './class-warnings.ts';

/** `grade class`: grades a folder of submissions and writes the scores and reports. */
export async function gradeSubmissions(session: Session, args: ClassArguments): Promise<ExitCode> {
  const folders = await resolveFolders(session, args);
  return withResultsLock(session, folders.out, () => gradeIntoFolder(session, args, folders));
}

async function gradeIntoFolder(session: Session, args: ClassArguments, folders: ClassFolders): Promise<ExitCode> {
  const { root, cwd, terminal, toolkit } = session;
  const { out } = folders;
  const formats = parseFormats(args.format);
  const { tasks } = await session.loadTasks();
  const { settings, entrants, isCopy, isAppeal } = await makePlan(session, args, folders, tasks);
  await warnOfUnlistedSuites(session, settings.tasks);
  const host = await resolveIsolation(session, { isolated: true, unsafe: args.unsafe }).catch((error: unknown) => {
    if (error instanceof UsageError) return error;
    throw error;
  });
  if (!host) throw new Error('A class is always graded in isolation.');
  const lacksSandbox = host instanceof UsageError;

  const options = { firstSeed: settings.firstSeed, seeds: settings.seeds };
  const source = args.settings === undefined ? out : resolve(cwd, args.settings);
  const [rootEntries, suiteFingerprints, mistakes, readEarlier, readHistory] = await Promise.all([
    readdir(root),
    fingerprintSuites(root, tasks),
    tryLoadMistakes(session),
    // A late file moves submissions to other shards, which find their results in the merged folder.
    createEarlierReader(settings.shard && !isAppeal ? [out, source] : [out], settings.submissions),
    // An appeal doesn't depend on earlier appeals.
    source === out ? undefined : createEarlierReader(isAppeal ? [source] : [source, out], settings.submissions),
  ]);
  const fingerprintsFor = createFingerprintsFor(root, tasks);
  const hasManualMark = (id: string): boolean => manualMarksOf(settings, id).some(Boolean);
  const request: ClassRequest = {
    root,
    out,
    run: (submitted, listener) =>
      lacksSandbox
        ? Promise.resolve({ ...options, tasks: [], graderError: 'There is no sandbox here.' })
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
    ...(readHistory && { readHistory }),
    hasManualMark,
    acceptsTime: args.acceptTime === true,
    ...(lacksSandbox && { keptFingerprints: fingerprintsFor }),
    ...(args.mark !== undefined && { keptFingerprints: withStoredFingerprints(fingerprintsFor, tasks) }),
  };
  const opened = await openClass(request);
  const toGrade = (request.keptFingerprints ? opened.ungraded : entrants).map(({ id }) => id);
  const mustRun: string[] = [];
  // A manual mark needs no tests, but a stored report is given up only to set one.
  for (const id of lacksSandbox ? toGrade : [])
    if (!hasManualMark(id) || (args.mark === undefined && (await readStored(out, id))?.tasks.length)) mustRun.push(id);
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
  const check = lacksSandbox
    ? { faults: [] }
    : await checkClassTests(session, request, opened, { host, source, setsMark: args.mark !== undefined });
  if ('exitCode' in check) return check.exitCode;
  const runUnlessFaulty: ClassRequest['run'] = (submitted, listener) => {
    const fault = check.faults.find(({ task }) => submitted.some(({ id }) => id === task));
    return fault
      ? Promise.resolve({ ...options, tasks: [], graderError: describeFault(fault) })
      : request.run(submitted, listener);
  };
  const base = await nextMergeBase(out, source, { isCopy, isShard: settings.shard !== null });
  await removeDrafts(out);
  await writeSettings(out, settings);
  await writeMergeBase(out, base);
  terminal.note(
    `${plural(entrants.length, 'submission')}, first seed ${settings.firstSeed} (repeat with ${formatSeedOptions(settings)}).`,
  );
  const ids = entrants.map(({ id }) => id);
  for (const line of describeSettings(isAppeal ? withoutOthersOverrides(settings, ids) : settings))
    terminal.note(wrap(escapeText(line), terminal.width).join('\n'));
  if (settings.roster && args.people === undefined) terminal.note('Using the stored roster.');

  await reportOutdatedResults(session, source, toGrade, suiteFingerprints);
  const { graderErrors, isInterrupted } = await interruptible(async (signal) => ({
    graderErrors: await gradeClass(
      { ...request, run: runUnlessFaulty },
      { signal, onDone: progressReporter(session, entrants.length) },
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
    await reportAppeal(session, { ...output, ...(!lacksSandbox && { suiteFingerprints }) }, ids, args.settings);
    await reportChangedCode(session, args.settings, out, entrants);
  } else await reportClassResults(session, output, args.only === undefined ? [] : ids);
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
