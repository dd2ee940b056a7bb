import { formatList, plural } from '../../../base/text/grammar.ts';
import {
  changedTasks,
  currentElective,
  optionalStatuses,
  countedStatuses,
  type TaskStatus,
} from '../../progress/task-status.ts';
import { withheldPointsOf } from '../../../grading/results/points.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { publicTestsPassText, withheldPointsText } from './result-notices.ts';

type Score = Pick<TaskStatus, 'last' | 'best' | 'max'>;

export function totalScore(scores: readonly Score[]): Score {
  const sum = (field: keyof Score): number => scores.reduce((total, score) => total + score[field], 0);
  return { last: sum('last'), best: sum('best'), max: sum('max') };
}

/** Such as `15 of 20 points (best 20)`. */
export function formatScore({ last, best, max }: Score): string {
  return `${last} of ${plural(max, 'point')}${best > last ? ` (best ${best})` : ''}`;
}

/** The suffix for a task's latest points, such as ` (best 20, file changed)`. Empty if nothing applies. */
export function scoreNotes({ task, last, best, isDone, isChanged }: TaskStatus, isOutdated = false): string {
  const { withheldPoints } = task.manifest;
  const notes = [
    ...(best > last ? [`best ${best}`] : []),
    ...(isDone && withheldPoints !== undefined ? [`${withheldPoints} more untested`] : []),
    ...(isChanged ? ['file changed'] : []),
    ...(isOutdated ? ['tests changed'] : []),
  ];
  return notes.length === 0 ? '' : ` (${notes.join(', ')})`;
}

/** Asks the learner to grade the tasks again whose file has `changed`, or whose result is `outdated` by new tests. */
export function changedNotice(changed: readonly string[], outdated: readonly string[] = []): string {
  const subject =
    changed.length === 1 ? '1 file has changed since it was' : `${changed.length} files have changed since they were`;
  const sentences = [
    ...(changed.length > 0 ? [`${subject} graded.`] : []),
    ...(outdated.length > 0 ? [outdatedText(outdated)] : []),
  ];
  return sentences.length === 0 ? '' : `${sentences.join(' ')} Run: ${regradeCommand([...changed, ...outdated])}`;
}

export function outdatedText(tasks: readonly string[]): string {
  const subject = tasks.length === 1 ? 'it was' : 'they were';
  return `The tests of ${formatList(tasks.map(shortId))} have changed since ${subject} graded.`;
}

export function regradeCommand(tasks: readonly string[]): string {
  return `npx grade ${[...new Set(tasks.map(shortId))].join(' ')}`;
}

/** The sentence for a workbook with no unfinished task. A changed file may no longer be a solution. */
export function completionText(statuses: readonly TaskStatus[]): string {
  const counted = countedStatuses(statuses);
  const withheldPoints = withheldPointsIn(counted);
  const hasChanged = changedTasks(counted).length > 0;
  if (withheldPoints === 0)
    return hasChanged ? 'All tasks passed when they were last graded.' : 'All tasks are solved.';
  return hasChanged
    ? `All public tests passed when they were last run. ${withheldPointsText(withheldPoints)}`
    : publicTestsPassText(withheldPoints);
}

function withheldPointsIn(statuses: readonly TaskStatus[]): number {
  return withheldPointsOf(statuses.map(({ task }) => task));
}

/** Such as `7 of 20 tasks done`. */
export function formatTasksDone(statuses: readonly TaskStatus[], noun: 'task' | 'elective'): string {
  const outcome = withheldPointsIn(statuses) > 0 ? 'passed the public tests' : 'done';
  return `${statuses.filter(({ isDone }) => isDone).length} of ${plural(statuses.length, noun)} ${outcome}`;
}

/** Points to the current elective, or to the unfinished ones once all numbered tasks are done. Otherwise empty. */
export function electivesNotice(statuses: readonly TaskStatus[]): string {
  const current = currentElective(statuses);
  if (current) return `To continue your elective, run: npx grade watch ${current.task.id}`;
  const ids = optionalStatuses(statuses).flatMap(({ task, isDone }) => (isDone ? [] : [task.id]));
  if (ids.length === 0 || countedStatuses(statuses).some(({ isDone }) => !isDone)) return '';
  return `Electives to try: ${ids.join(', ')}. To start one, run: npx grade next ${ids[0]}`;
}
