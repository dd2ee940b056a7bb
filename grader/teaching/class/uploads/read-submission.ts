import type { Task } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { Uploads } from './attempt.ts';
import { findCopies, isWritten, type Copy, type Doubt, type Findings, type SearchScope } from './find-copies.ts';
import { holds, type Hold } from '../marking/holds.ts';
import { loadKnownSolutions } from './known-solutions.ts';
import { sortAndTruncate } from '../list-names.ts';
import { isResubmitted, orderVersions, type Version } from './order-versions.ts';

/** What a student or team handed in for one task. */
export interface SubmittedTask {
  readonly task: Task;
  /** The versions to compare: at least one. It is a starter only if there is nothing else. */
  readonly versions: readonly Version[];
  /** How many of the latest versions were left out because of `VERSIONS_MAX`. */
  readonly ungradedCount: number;
  /** An assigned task runs this one's code. */
  readonly isBuiltOn: boolean;
  readonly isChosenByInstructor: boolean;
}

export interface Submission {
  /** The assigned tasks and those that they build on, the latter first. Tasks without a file are left out. */
  readonly tasks: readonly SubmittedTask[];
  /** Every file with code for these tasks. */
  readonly copies: readonly Copy[];
  /** Files that belong neither to these tasks nor to the workbook. */
  readonly ignored: readonly string[];
  /** Doubts that no comparison of the versions can remove. */
  readonly holds: readonly Hold[];
  /** The parts that were not searched, such as archives. Full points may lift their `holds`. */
  readonly unsearched: readonly Doubt[];
  /** Weaker doubts, which matter only if the task doesn't get full points. */
  readonly warnings: readonly { readonly task: string; readonly text: string }[];
  /** Why no assigned task can be graded, or null. */
  readonly problem: string | null;
}

/** Bounds the time that one task of one submission takes. */
export const VERSIONS_MAX = 10;

/** Prepares the search for the `assigned` tasks, and for the earlier ones whose code they run. */
export async function createSearchScope(
  root: string,
  tasks: readonly Task[],
  assigned: readonly string[],
  rootNames: readonly string[],
): Promise<SearchScope> {
  const wanted = tasks
    .filter(({ id }) => assigned.includes(id) || isBuiltOn(id, tasks, assigned))
    .toSorted((a, b) => Number(a.own !== undefined) - Number(b.own !== undefined))
    .map(async (task) => [task, await loadKnownSolutions(root, task)] as const);
  return { tasks, wanted: new Map(await Promise.all(wanted)), rootNames };
}

function isBuiltOn(id: string, tasks: readonly Task[], assigned: readonly string[]): boolean {
  return tasks.some((task) => assigned.includes(task.id) && task.own?.some((one) => one.id === id));
}

/** Finds the versions of each task in all uploads (attempts) of one student or team. */
export async function readSubmission(
  uploads: Uploads,
  scope: SearchScope,
  assigned: readonly string[],
): Promise<Submission> {
  const findings: Findings[] = [];
  for (const attempt of uploads.attempts) findings.push(await findCopies(attempt, scope));
  return assembleSubmission(uploads, findings, scope, assigned);
}

/** `findings` has an item for each attempt that counts, oldest first. */
export function assembleSubmission(
  { tooLate, choices = [] }: Pick<Uploads, 'tooLate' | 'choices'>,
  findings: readonly Findings[],
  scope: SearchScope,
  assigned: readonly string[],
): Submission {
  const copies = findings.flatMap((found) => found.copies);
  const ignored = sortAndTruncate(findings.flatMap(({ others }) => others));
  const wanted = [...scope.wanted.keys()];
  const chosenPathOf = ({ id }: Task): string | undefined => choices.find(({ task }) => task === id)?.path;
  const tasks = wanted.flatMap((task) => {
    const found = selectVersions(
      copies.filter((copy) => copy.task === task),
      chosenPathOf(task),
      assigned.includes(task.id),
    );
    return found ? { ...found, task, isBuiltOn: isBuiltOn(task.id, scope.tasks, assigned) } : [];
  });
  const isEmpty = !tasks.some(({ task }) => assigned.includes(task.id));

  const doubts: Hold[] = [];
  const warnings: Submission['warnings'][number][] = [];
  for (const task of wanted) {
    const submitted = tasks.find((one) => one.task === task);
    const chosenPath = chosenPathOf(task);
    if (chosenPath !== undefined && !submitted?.isChosenByInstructor) doubts.push(holds.missingChoice(chosenPath));
    const written = submitted?.versions.filter(({ isLatest, copy }) => isLatest && isWritten(copy)) ?? [];
    // An earlier part that is missing is replaced by its reference, which costs no points.
    if (written.length === 0 && !assigned.includes(task.id)) continue;
    // Without its time, it is unknown whether an attempt counts.
    const relevant = submitted?.isChosenByInstructor ? written.map(({ copy }) => copy) : copies.filter(isWritten);
    doubts.push(...relevant.flatMap((copy) => (copy.task === task && copy.attempt.hold) || []));
    if (submitted?.isChosenByInstructor) continue;
    for (const doubt of findings.flatMap((found) => found.doubts)) {
      if ((doubt.task ?? task) !== task || isSuperseded(doubt, written)) continue;
      if (!doubt.isWeak || (written.length === 0 && !isEmpty)) doubts.push(doubt.hold);
      else if (doubt.hasCode || written.every(({ copy }) => isResubmitted(copy.attempt, doubt.attempt)))
        warnings.push({ task: task.id, text: doubt.hold.why });
    }
  }
  const absence = tooLate ? 'was submitted after the due date' : describeAbsence(assigned, ignored);
  const unsearched = findings
    .flatMap((found) => found.doubts)
    .filter(({ task, hold }) => !task && doubts.includes(hold));
  return { tasks, copies, ignored, holds: doubts, unsearched, warnings, problem: isEmpty ? absence : null };
}

function selectVersions(
  copies: readonly Copy[],
  chosenPath: string | undefined,
  isAssigned: boolean,
): Omit<SubmittedTask, 'task' | 'isBuiltOn'> | null {
  const chosen = copies.find(({ path }) => path === chosenPath);
  if (chosen) {
    const first = copies.find(({ facts }) => facts && facts.versionHash === chosen.facts?.versionHash) ?? chosen;
    const version = { copy: chosen, copies: [chosen], isLatest: true, timing: first.attempt.timing };
    return { versions: [version], ungradedCount: 0, isChosenByInstructor: true };
  }
  const written = copies.filter(isWritten);
  const all = written.length > 0 ? orderVersions(written) : orderVersions(copies).slice(0, 1);
  const latest = all.filter(({ isLatest }) => isLatest);
  if (latest.length === 0) return null;
  return {
    versions: (isAssigned ? all : latest).slice(0, VERSIONS_MAX),
    ungradedCount: Math.max(0, latest.length - VERSIONS_MAX),
    isChosenByInstructor: false,
  };
}

/** Whether a version was handed in after the doubtful part, or in the folder of another assignment. */
function isSuperseded({ attempt }: Doubt, written: readonly Version[]): boolean {
  const uploads = written.flatMap(({ copies }) => copies.map((copy) => copy.attempt));
  if (attempt.isAssignmentFolder) return uploads.length > 0 && !uploads.includes(attempt);
  return uploads.some((later) => isResubmitted(attempt, later));
}

function describeAbsence(assigned: readonly string[], ignored: readonly string[]): string {
  const tasks = assigned.length <= 3 ? assigned.map(shortId).join(' or ') : 'the assigned tasks';
  return `It has no code for ${tasks}.${ignored.length > 0 ? ` Found: ${ignored.join(', ')}.` : ''}`;
}
