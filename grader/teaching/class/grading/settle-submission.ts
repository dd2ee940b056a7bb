import { WRONG_FILE_LENGTH_MAX } from '../../authoring/add-mistake/limits.ts';
import type { Task } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { chooseVersion, outweighsUnsearched, type Choice, type GradedVersion } from './choose-version.ts';
import { checkEarlierTimes, describeEarlierTimes } from '../deadlines/earlier-times.ts';
import { withCountedHashes } from '../deadlines/timed-code.ts';
import type { Entrant } from '../uploads/download.ts';
import { fingerprintEntrant } from '../storage/fingerprint.ts';
import type { Hold } from '../marking/holds.ts';
import { unnamedFailureOf } from '../marking/unnamed-failures.ts';
import type { SubmittedTask } from '../uploads/read-submission.ts';
import type { TimedSubmission } from './read-with-history.ts';
import { withSources } from './with-sources.ts';
import type { ComparedVersion, StoredSubmission, StoredTask } from '../storage/stored.ts';

/** The caller knows which grader the results come from. */
type SettledSubmission = Omit<StoredSubmission, 'gradedBy'>;

/** Looks up the outcome of a task with submitted code. Returns undefined, and schedules it, if it isn't graded yet. */
export interface Outcomes {
  readonly pointsOf: (task: Task) => Pick<ComparedVersion, 'print' | 'points'> | undefined;
  readonly resultOf: (task: Task) => Pick<StoredTask, 'suites' | 'print' | 'result'> | undefined;
}

/**
 * Chooses each task's version and assembles the result. Returns null while an outcome is missing: call it again once
 * they are graded. A task that runs the code of earlier ones is scheduled only when their versions are chosen.
 */
export function settleSubmission(
  entrant: Entrant,
  submission: TimedSubmission,
  assigned: readonly string[],
  outcomes: Outcomes,
): SettledSubmission | null {
  const choices = new Map<string, Choice>();
  const compared: ComparedVersion[] = [];
  const tasks: StoredTask[] = [];
  const isUndecided = ({ id }: Task): boolean => !choices.has(id) && submission.tasks.some((one) => one.task.id === id);
  const sourceOf = (task: string): string | undefined => choices.get(task)?.version.copy.source;
  const [onlyUpload = '', another] = new Set(submission.attempts.map(({ name }) => name));
  const showPath = (path: string): string => (!another && path.slice(onlyUpload.length + 1)) || path;

  for (const submitted of submission.tasks) {
    const { task, versions } = submitted;
    if (task.own?.some(isUndecided)) continue;
    const isCompared = versions.length > 1 || versions.some(({ copy }) => copy.isAmongSolutions);
    const graded = versions.flatMap((version): readonly GradedVersion[] => {
      // A single version counts whatever its points, so the choice doesn't wait for them.
      if (!isCompared) return [{ ...version, points: 0 }];
      const outcome = outcomes.pointsOf(withSources(task, version.copy.source, sourceOf));
      if (outcome) compared.push({ task: task.id, path: version.copy.path, ...outcome });
      return outcome ? [{ ...version, points: outcome.points }] : [];
    });
    if (graded.length < versions.length) continue;
    const choice = chooseVersion(submitted, graded, { takesBest: entrant.takesBest === true, showPath });
    choices.set(task.id, { ...choice, notes: [...describeOnlyVersion(submitted, showPath), ...choice.notes] });
    const { copy, timing } = choice.version;
    const outcome = assigned.includes(task.id) && outcomes.resultOf(withSources(task, copy.source, sourceOf));
    if (!outcome) continue;
    const { codeHash, shapeHash, isStarter } = copy.facts ?? {};
    // The result may come from another submission, which had other files beside the graded one.
    const { ignored: _, ...result } = outcome.result;
    tasks.push({
      suites: outcome.suites,
      print: outcome.print,
      ...(copy.facts && { codeHash, shapeHash, isStarter }),
      ...(timing && { timing }),
      ...(unnamedFailureOf(result) && copy.source.length <= WRONG_FILE_LENGTH_MAX && { source: copy.source }),
      result: { ...result, ...(copy.neighbours.length > 0 && { ignored: copy.neighbours }) },
    });
  }
  if (tasks.length < submission.tasks.filter(({ task }) => assigned.includes(task.id)).length) return null;
  const position = ({ result }: StoredTask): number => assigned.indexOf(result.task);
  return {
    ...metadataOf(entrant, submission, [...choices.values()], tasks, assigned),
    ...(compared.length > 0 && { compared }),
    tasks: tasks.sort((a, b) => position(a) - position(b)),
  };
}

/** Records a submission without test results, so that a mark set by hand gets feedback and can be merged. */
export function settleUntested(
  entrant: Entrant,
  submission: TimedSubmission,
  assigned: readonly string[],
  hold: Hold,
): SettledSubmission {
  return { ...metadataOf(entrant, submission, [], [], assigned), holds: [hold], problem: hold.why, tasks: [] };
}

function describeOnlyVersion(
  { task, versions: [only, another], isChosenByInstructor }: SubmittedTask,
  showPath: (path: string) => string,
): readonly string[] {
  if (!only || another) return [];
  const { path, attempt, isInOwnPlace } = only.copy;
  if (isChosenByInstructor) return [`${shortId(task.id)}: the instructor chose ${showPath(path)}.`];
  const isAsExpected = isInOwnPlace || (attempt.kind === 'file' ? attempt.file : showPath(path)) === task.manifest.file;
  return isAsExpected ? [] : [`${shortId(task.id)}: ${showPath(path)} was graded.`];
}

function metadataOf(
  entrant: Entrant,
  submission: TimedSubmission,
  choices: readonly Choice[],
  tasks: readonly StoredTask[],
  assigned: readonly string[],
): Omit<SettledSubmission, 'tasks'> {
  const { senders: _senders, attempts: _attempts, lateWork: _lateWork, ...rest } = entrant;
  const { notes: entrantNotes = [], holds: entrantHolds = [], tooLate, ...identity } = rest;
  const { attempts, recalled, lateTasks, hasSharedTime, taskFiles } = submission;
  const versions = choices.map(({ version }) => version);
  const notes = [
    ...entrantNotes,
    ...(recalled ? describeEarlierTimes(recalled, versions) : []),
    ...choices.flatMap((choice) => choice.notes),
  ];
  const solved = tasks.flatMap(({ result }) => (result.points === result.maxPoints ? result.task : []));
  const isFullMark =
    solved.length === assigned.length && !tasks.some(({ isStarter, timing }) => isStarter || timing?.penaltyPercent);
  const lifted = submission.unsearched
    .filter((doubt) => isFullMark && choices.every(({ version }) => outweighsUnsearched(version, doubt)))
    .map(({ hold }) => hold);
  const timeDoubts = recalled ? checkEarlierTimes(recalled, versions) : { holds: [], warnings: [] };
  const holds = [
    ...entrantHolds,
    ...submission.holds.filter((hold) => !lifted.includes(hold)),
    ...choices.flatMap((choice) => choice.holds),
    ...timeDoubts.holds,
  ];
  const warnings = [
    ...lifted.map(({ why }) => `${why} The files that were read have full points, so they count.`),
    ...submission.warnings.flatMap(({ task, text }) => (solved.includes(task) ? [] : text)),
    ...choices.flatMap((choice) => choice.warnings),
    ...timeDoubts.warnings,
  ];
  const uploads = attempts.filter((attempt) =>
    choices.some(({ version: { copy } }) => copy.attempt === attempt && assigned.includes(copy.task.id)),
  );
  const feedbackFile = [...attempts, ...uploads].findLast((one) => one.feedbackFile)?.feedbackFile;
  const timedCode = withCountedHashes(submission.timedCode, versions);
  return {
    ...identity,
    ...(tooLate && attempts.length === 0 && { tooLate }),
    ...(feedbackFile !== undefined && { feedbackFile }),
    ...(notes.length > 0 && { notes }),
    ...(holds.length > 0 && { holds }),
    ...(warnings.length > 0 && { warnings }),
    uploads: [...new Set(uploads.map(({ name }) => name))],
    ...(attempts.some(({ isLate, timing }) => isLate && timing?.secondsLate == null) && { isMarkedLate: true }),
    ...(hasSharedTime && { hasSharedTime }),
    taskFiles,
    // Lets a later run detect that the names, attempts or deadline have changed.
    entrantPrint: fingerprintEntrant(entrant, assigned),
    problem: submission.problem,
    ignored: submission.ignored,
    ...(lateTasks.length > 0 && { lateTasks }),
    ...(timedCode.length > 0 && { timedCode }),
  };
}
