import { readdir } from 'node:fs/promises';
import type { LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import type { HostCommand } from '../../../grading/isolate/sandbox.ts';
import { describeFault } from '../../../grading/pipeline/check-references.ts';
import type { Task } from '../../../grading/results/model.ts';
import type { ReferenceFault } from '../../../grading/results/reference-results.ts';
import { run } from '../../../grading/runner/node-runner.ts';
import type { Toolkit } from '../../../grading/runner/toolkit.ts';
import type { Workbook } from '../../../grading/workbook/discover.ts';
import { openClass, type ClassRequest, type OpenClass } from '../grading/grade-class.ts';
import { manualMarksOf } from '../marking/manual-marks.ts';
import { withoutOmittedTests } from '../marking/scheme.ts';
import type { ClassArguments } from './class-arguments.ts';
import type { Plan } from './make-plan.ts';
import {
  createEarlierReader,
  createFingerprintsFor,
  withStoredFingerprints,
  findUncheckedTasks,
} from '../storage/earlier-results.ts';
import { fingerprintSuites } from '../storage/fingerprint.ts';
import { nextMergeBase, writeMergeBase } from '../storage/merge-base.ts';
import { removeDrafts } from '../storage/put-file.ts';
import { writeSettings } from '../storage/settings.ts';
import { readStored } from '../storage/stored.ts';

/* Decides which of a class's code has to run, and what becomes of the marks if it can't. */

interface ClassGrader extends Workbook {
  readonly toolkit: Toolkit;
  /** Null if there is no sandbox, so that no code can run. */
  readonly host: HostCommand | null;
  readonly loadMistakes: () => Promise<readonly LoadedMistake[]>;
}

/** A planned run whose submissions and earlier results have been read. Nothing is written yet. */
export interface ClassRun {
  readonly request: ClassRequest;
  readonly opened: OpenClass;
  /** Ids of the submissions whose stored results may be replaced. */
  readonly toGrade: readonly string[];
  /** The run sets a mark, for which a stored report may be given up. */
  readonly setsMark: boolean;
}

export async function openClassRun(
  { root, loadTasks, toolkit, host, loadMistakes }: ClassGrader,
  args: Pick<ClassArguments, 'mark' | 'acceptTime'>,
  { out, source, settings, entrants, isAppeal }: Plan,
): Promise<ClassRun> {
  const tasks = withoutOmittedTests((await loadTasks()).tasks, settings);
  const setsMark = args.mark !== undefined;
  const options = { firstSeed: settings.firstSeed, seeds: settings.seeds };
  const [rootEntries, suiteFingerprints, mistakes, readEarlier, readHistory] = await Promise.all([
    readdir(root),
    fingerprintSuites(root, tasks),
    loadMistakes(),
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
      host
        ? run({ root, tasks: submitted, options, toolkit, host, children: 1, ...listener })
        : Promise.resolve({ ...options, tasks: [], graderError: 'There is no sandbox here.' }),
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
    ...(!host && { keptFingerprints: fingerprintsFor }),
    ...(setsMark && { keptFingerprints: withStoredFingerprints(fingerprintsFor, tasks) }),
  };
  const opened = await openClass(request);
  const toGrade = (request.keptFingerprints ? opened.ungraded : entrants).map(({ id }) => id);
  return { request, opened, toGrade, setsMark };
}

/** Returns the ids of the submissions that can't be settled without running their code. */
export async function findSubmissionsToRun({ request, toGrade, setsMark }: ClassRun): Promise<readonly string[]> {
  const ids: string[] = [];
  // A manual mark needs no tests, but a stored report is given up only to set one.
  for (const id of toGrade)
    if (!request.hasManualMark?.(id) || (!setsMark && (await hasReport(request.out, id)))) ids.push(id);
  return ids;
}

/** Returns the tasks whose tests are about to run for the first time, and so must be checked against the reference. */
export async function findTasksToCheck({ request, opened }: ClassRun, source: string): Promise<readonly Task[]> {
  const needed = opened.ungraded.flatMap(({ tasks }) => tasks);
  const unchecked = await findUncheckedTasks([request.out, source], needed, request.suiteFingerprints);
  return request.tasks.filter(({ id }) => unchecked.has(id));
}

/** Decides whether the run can continue without the faulty tests. `hasReports` is true if they affect a stored result. */
export async function judgeFaults(
  { request, opened, setsMark }: ClassRun,
  faults: readonly ReferenceFault[],
): Promise<{ readonly mustStop: boolean; readonly hasReports: boolean }> {
  let [mustStop, hasReports] = [false, false];
  for (const { id, tasks: needed } of opened.ungraded) {
    const own = faults.filter(({ task }) => needed.includes(task));
    if (own.length === 0) continue;
    const isReported = await hasReport(request.out, id);
    hasReports ||= isReported;
    // A manual mark needs no tests. Tests that give no verdict can't cause a wrong mark, but would remove a stored one.
    if (request.hasManualMark?.(id)) mustStop ||= isReported && !setsMark;
    else mustStop ||= isReported || own.some(({ isGraderError }) => !isGraderError);
  }
  return { mustStop, hasReports };
}

/** Makes the request give a grader error instead of running a task that has a fault. */
export function withoutFaultyTasks(request: ClassRequest, faults: readonly ReferenceFault[]): ClassRequest {
  const runUnlessFaulty: ClassRequest['run'] = (submitted, listener) => {
    const fault = faults.find(({ task }) => submitted.some(({ id }) => id === task));
    return fault
      ? Promise.resolve({ ...request.options, tasks: [], graderError: describeFault(fault) })
      : request.run(submitted, listener);
  };
  return { ...request, run: runUnlessFaulty };
}

/** The run's first write to the results folder. */
export async function storePlan({ out, source, settings, isCopy }: Plan): Promise<void> {
  const base = await nextMergeBase(out, source, { isCopy, isShard: settings.shard !== null });
  await removeDrafts(out);
  await writeSettings(out, settings);
  await writeMergeBase(out, base);
}

async function hasReport(out: string, id: string): Promise<boolean> {
  return Boolean((await readStored(out, id))?.tasks.length);
}
