import { NODE_VERSION } from '../../../base/node-version.js';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { isEndlessLoop } from '../../../harness/cluster/code-error.ts';
import { latePenaltyOf, type Deadline } from '../deadlines/deadline.ts';
import { hasChangedAtSameTime, PUNCTUAL } from '../deadlines/timed-code.ts';
import { parseSystemNames } from '../roster/system-names.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { holds, type Hold } from './holds.ts';
import { timingOf } from './marks.ts';

/** The oldest Node.js that has graded a stored result. It lacks many features that submissions use. */
const OLDEST_NODE = 20;
const MISSING_FEATURE = /is not (?:a function|defined)|Invalid regular expression/;

/** Returns a hold for each task that may have lost points only because of the machine that graded it. */
export function findMachineDoubts({ tasks, gradedBy }: StoredSubmission): readonly Hold[] {
  return tasks.flatMap(({ result }) => (result.points < result.maxPoints && doubtAbout(result, gradedBy.node)) || []);
}

function doubtAbout({ task, remark, problem, tests }: TaskResult, node: number): Hold | undefined {
  // A stored result from an older Node.js has a remark that names Node.js if its code visibly used a newer feature.
  const newFeature = remark?.includes('Node.js') ? remark : undefined;
  if (remark !== undefined && !newFeature) return holds.missingInSandbox(shortId(task), remark);
  const errors = [problem?.message ?? [], ...tests.map(({ failure }) => failure?.summary ?? [])].flat();
  const error = errors.find((text) => MISSING_FEATURE.test(text));
  // Later versions have most of these features, so they are suspected only if the remark and an error agree.
  const evidence = node <= OLDEST_NODE ? (newFeature ?? error) : error && newFeature;
  if (node < NODE_VERSION && evidence) return holds.olderNode(shortId(task), node, evidence);
  return tests.some(isStoppedByMachine) ? holds.stoppedProcess(shortId(task)) : undefined;
}

/** Endless loops are found by counting, which gives the same verdict on every machine. */
function isStoppedByMachine({ verdict, failure }: TestResult): boolean {
  return verdict === 'timeout' ? !isEndlessLoop(failure) : verdict === 'crashed' && failure?.hasProcessDied === true;
}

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
