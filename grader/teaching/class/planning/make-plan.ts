import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { assignedPoints } from '../marking/class-results.ts';
import { followRenames, type Deadline } from '../deadlines/deadline.ts';
import { hasTaskSelection } from '../output/describe-settings.ts';
import { readDownload, type Download, type Entrant } from '../uploads/download.ts';
import { loadManualMarks } from '../storage/load-manual-marks.ts';
import { readMergeBase } from '../storage/merge-base.ts';
import { hasAssignmentOnlySettings } from '../storage/other-assignment.ts';
import { findRescaledTask, hasOtherResults } from '../grading/partial-regrade.ts';
import { planClass, createRosterMatchScorer, type ClassPlan } from '../grading/plan-class.ts';
import { readSettings, formatSeedOptions, type ClassSettings, type Roster } from '../storage/settings.ts';
import { listStoredIds, readAllStored } from '../storage/stored.ts';
import type { Task } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { UsageError } from '../../../base/usage-error.ts';
import {
  readAttemptedTasks,
  requireSameAssignment,
  requireSameDownload,
  toNextSubmissions,
} from './same-assignment.ts';
import { resolveChoices } from './resolve-choices.ts';
import { resolveScheme } from './resolve-scheme.ts';
import { withoutOmittedTests, withScheme } from '../marking/scheme.ts';
import { withTotals, resolveManualMarks } from './resolve-marks.ts';
import { requireExtensionsKept, requireOverridesKept } from './keep-overrides.ts';
import {
  requireKnownZone,
  requireRosterUnchanged,
  resolveDeadline,
  resolveIndividualDeadline,
  resolveRoster,
  resolveSeeds,
  resolveShard,
} from './resolve-settings.ts';
import { confineToSelected, selectSubmissions } from './select-submissions.ts';
import type { ClassArguments, ClassContext } from './class-arguments.ts';
import { requireSettings, type ClassFolders } from './folders.ts';

export interface PlanContext extends ClassContext {
  /** Returns the tasks that these words name, or throws a UsageError. */
  readonly resolveTasks: (selectors: readonly string[]) => Promise<readonly Task[]>;
  /** Called if the run takes over a selection of tasks from the stored settings. */
  readonly onStoredTasks: (ids: readonly string[]) => void;
}

export interface Plan {
  /** The results folder. */
  readonly out: string;
  /** The folder that the stored settings come from. */
  readonly source: string;
  readonly settings: ClassSettings;
  /** The submissions to grade, after applying `--shard` and `--only`. */
  readonly entrants: readonly Entrant[];
  /** The settings come from another folder. */
  readonly isCopy: boolean;
  /** The run repeats one submission's grading in another folder. */
  readonly isAppeal: boolean;
}

/** Combines the options with the stored settings. Throws a UsageError for bad input, before anything is written. */
export async function makePlan(
  context: PlanContext,
  args: ClassArguments,
  { folder, out }: ClassFolders,
): Promise<Plan> {
  const { tasks } = await context.loadTasks();
  const earlier = await readSettings(out);
  const copied = args.settings === undefined ? null : await requireSettings(context, args.settings);
  const stored = copied ?? earlier;
  const seeds = resolveSeeds(args, stored);
  if (earlier && formatSeedOptions(earlier) !== formatSeedOptions(seeds))
    throw new UsageError(
      `${args.out} belongs to another assignment or class than ${args.settings}. Nothing was changed. Choose a new folder with --out.`,
    );
  const shard = resolveShard(args, earlier);
  const assigned = await resolveAssignedTasks(context, args, stored);
  const chosen = assigned.tasks;
  const scheme = resolveScheme(args, stored ?? {}, {
    ...context,
    tasks: tasks.filter(({ id }) => chosen.includes(id)),
  });
  const roster = await resolveRoster(context.cwd, args, stored);
  const download = await requireSubmissions(folder, args.folder, tasks, roster);

  let matched: ClassPlan | undefined;
  const matchToRoster = (): ClassPlan => (matched ??= planClass(download, { tasks: chosen, roster }));
  const { only, selectedIds, isTeam } = selectSubmissions(args, download, shard, matchToRoster);
  const source = args.settings === undefined ? out : resolve(context.cwd, args.settings);
  const storedDeadline = stored?.deadline && (await followAuthors(stored.deadline, source, matchToRoster));
  const deadline =
    only && storedDeadline
      ? resolveIndividualDeadline(args, storedDeadline, only, isTeam)
      : resolveDeadline(args, storedDeadline);

  const selected = new Set(selectedIds);
  const rules = { tasks: chosen, deadline, roster, takesBest: (args.takeBest ?? stored?.takesBest) || undefined };
  const choices =
    args.choose === undefined
      ? stored?.choices
      : await resolveChoices(args.choose, stored?.choices ?? [], {
          root: context.root,
          tasks,
          assigned: chosen,
          entrants: planClass(download, rules).entrants.filter(({ id }) => only?.includes(id)),
        });
  const { entrants, teamSubmissions: _, ...plan } = planClass(download, { ...rules, choices });
  requireKnownZone(args, storedDeadline, entrants);
  const isCopy = args.settings !== undefined && source !== resolve(context.cwd, args.out);
  const storedMarks = stored ? await loadManualMarks(source, stored, tasks) : [];
  const resolvedMarks = resolveManualMarks(args, storedMarks, {
    ...plan,
    roster,
    selected: selectedIds,
    isTeam,
    sharedSubmissions: entrants.flatMap(({ id, senders }) => (senders.length > 1 ? id : [])),
    total: assignedPoints(rules, withScheme(tasks, scheme)),
    isAppeal: isCopy,
    appealed: await listStoredIds(out),
  });
  const selectedEntrants = entrants.filter(({ id }) => selected.has(id));
  const marks = await withTotals(context, resolvedMarks, {
    source,
    stored,
    next: { ...assigned, ...scheme, roster, submissions: plan.submissions },
    selected: selectedEntrants,
  });
  const settings = {
    ...seeds,
    ...rules,
    ...assigned,
    ...scheme,
    shard,
    rosterFile: roster && (args.people ?? stored?.rosterFile),
    choices,
    ...(marks.length > 0 && { manualMarks: marks }),
    ...plan,
  };
  const isAppeal = isCopy && only !== null;
  // The folder's gradebook also has the marks of earlier appeals.
  if (isAppeal && !isDeepStrictEqual([copied?.weights, copied?.omittedTests], [scheme.weights, scheme.omittedTests]))
    throw new UsageError(
      `An appeal uses the class's weights and omitted tests. To change them for everybody, grade ${args.settings} again.`,
    );
  const requireSameAs = (results: string): Promise<void> =>
    requireSameAssignment(context, results, {
      settings,
      submissions: toNextSubmissions(tasks, entrants),
      readAttempted: () => readAttemptedTasks(context, entrants, chosen),
      // An appeal may have only its own student's files.
      namesTasks: args.tasks !== undefined || isAppeal,
    });
  // An appeal's folder is replaced from `--settings`, so it has no class of its own to protect.
  if (!isAppeal && earlier) await requireSameDownload(context, args, earlier, download.entrants);
  if (!isAppeal) await requireSameAs(args.out);
  if (args.settings !== undefined && copied && [copied, settings].some(hasAssignmentOnlySettings))
    await requireSameAs(args.settings);
  // An appeal repeats the stored grading, and a mark set by hand doesn't depend on the roster's dates.
  if (args.people === undefined && !isAppeal && args.mark === undefined)
    await requireRosterUnchanged(context.cwd, settings);
  if (!isCopy && earlier) requireExtensionsKept(args.out, earlier, settings);
  if (isCopy && earlier) requireOverridesKept(args.out, earlier, settings, await readMergeBase(out));
  const isConfined = only && earlier && !isCopy && (await hasOtherResults(out, only, earlier));
  if (isConfined) await requireSamePoints(out, earlier, withoutOmittedTests(tasks, earlier));
  return {
    out,
    source,
    isCopy,
    isAppeal,
    settings: isConfined ? confineToSelected(only, settings, earlier, download) : settings,
    entrants: selectedEntrants,
  };
}

/** Keeps a submission's extension and penalty if it gets another id, as each resubmission does in Gradescope. */
async function followAuthors(deadline: Deadline, folder: string, matchToRoster: () => ClassPlan): Promise<Deadline> {
  const ids = [...deadline.extensions, ...(deadline.penalties ?? [])].map(({ submission }) => submission);
  if (ids.length === 0) return deadline;
  const results = await readAllStored(folder, ids);
  return followRenames(deadline, matchToRoster().entrants, new Map(results.map(({ id, name }) => [id, name])));
}

/** Without `--tasks`, the stored tasks apply. If those were all tasks, a rerun of the whole class includes new ones. */
async function resolveAssignedTasks(
  context: PlanContext,
  args: ClassArguments,
  stored: ClassSettings | null,
): Promise<Pick<ClassSettings, 'tasks' | 'hasAllTasks'>> {
  const remembered = args.tasks === undefined ? stored : null;
  const followsWorkbook = remembered?.hasAllTasks && args.only === undefined && args.settings === undefined;
  const selectors = remembered && !followsWorkbook ? remembered.tasks : (args.tasks ?? 'all').split(',');
  const tasks = (await context.resolveTasks(selectors)).map(({ id }) => id);
  if (remembered?.hasAllTasks || !hasTaskSelection({ tasks }, (await context.loadTasks()).tasks))
    return { tasks, hasAllTasks: true };
  if (remembered) context.onStoredTasks(tasks);
  return { tasks };
}

async function requireSamePoints(out: string, earlier: ClassSettings, tasks: readonly Task[]): Promise<void> {
  const rescaled = await findRescaledTask(out, earlier, tasks);
  if (rescaled)
    throw new UsageError(
      `With --only, nothing may change for others, but the points of ${shortId(rescaled.id)} have changed since they were graded. Grade the whole class first, or use the earlier version of the workbook.`,
    );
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
