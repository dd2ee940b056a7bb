import { latePenaltyOf, type Deadline } from '../deadlines/deadline.ts';
import { hasChangedAtSameTime, PUNCTUAL } from '../deadlines/timed-code.ts';
import { parseSystemNames } from '../roster/system-names.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { holds, type Hold } from './holds.ts';
import { timingOf } from './marks.ts';

/** Returns the holds for a submission whose time is known, but may not be that of the graded files. */
export function findTimeDoubts(submission: StoredSubmission, deadline: Deadline | undefined): readonly Hold[] {
  if (!deadline || latePenaltyOf(submission.id, deadline) === 0) return [];
  return [
    ...(submission.hasSharedTime && !deadline.isAllLate ? [holds.sharedTime()] : []),
    ...(hasChangedAtSameTime(submission) ? [holds.changedAtSameTime()] : []),
    ...(submission.isTimeUnchecked && mayHaveUndatedFile(submission) ? [holds.uncheckedTime()] : []),
  ];
}

function mayHaveUndatedFile(submission: StoredSubmission): boolean {
  const { tasks, ignored, uploads = [], timedCode = [], isMarkedLate, isTimeFromRoster, tooLate } = submission;
  const written = tasks.filter(({ isStarter }) => !isStarter);
  if (isTimeFromRoster && timingOf(submission)?.secondsLate)
    return tooLate !== undefined || written.length + ignored.length > 1;
  const isFromCanvas =
    timedCode.some(({ submitted }) => submitted === PUNCTUAL) ||
    [...parseSystemNames(uploads).values()].some(({ system }) => system === 'canvas');
  return written.some(({ timing }) => !timing) && (isMarkedLate === true || !isFromCanvas);
}
