import { csvTable } from '../../../learning/report/formats/csv.ts';
import { truncateText } from '../../../learning/report/formats/truncate.ts';
import type { Task } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/grammar.ts';
import { maxPointsOf } from '../../../grading/results/points.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { resultOf, stoppedTests, type ClassResults } from '../marking/class-results.ts';
import type { ClassRow } from '../marking/class-rows.ts';
import { formatLateness } from '../deadlines/deadline.ts';
import { uploadedEntry } from '../marking/decision.ts';
import { latenessNotes } from './feedback.ts';
import { missingTaskNotes } from './missing-task-feedback.ts';
import { describeGrader } from '../storage/grader-version.ts';
import { groupBy } from '../../../base/group-by.ts';
import { describeHold } from '../marking/holds.ts';
import { markOf, timingOf } from '../marking/marks.ts';
import type { SameCode } from '../marking/same-code.ts';
import type { StoredSubmission } from '../storage/stored.ts';

/** Submitted code can throw arbitrarily long error messages. */
const SUMMARY_MAX = 200;

type Column = readonly [heading: string, cell: (row: ClassRow) => string | number | undefined];

/**
 * The text of scores.csv. Programs read it by position, so new columns go at the end.
 *
 * `points` includes the late penalty. The tasks' columns and `raw points` don't, and are filled in even for a held mark.
 * `lateness` is h:mm:ss. `decision` is `marked`, `held` or `nothing submitted`. `basis` says how the person, file, time,
 * deadline and scale were established. `graded by` has the versions of the workbook and Node.js.
 */
export function scoresTable(results: ClassResults): string {
  const { settings, tasks, countedTasks, sameCode } = results;
  const warnings = groupBy(results.warnings, ({ submission = '' }) => [submission]);
  const sets = groupBy(sameCode, ({ submissions }) => submissions.map(({ id }) => id));
  const ifGraded =
    (cell: (submission: StoredSubmission) => string | number | undefined): Column[1] =>
    ({ submission }) =>
      submission?.problem === null ? cell(submission) : undefined;
  const columns: readonly Column[] = [
    ['submission', ({ label }) => label],
    [
      `points of ${maxPointsOf(countedTasks)}`,
      ({ decision }) => (decision.kind === 'marked' ? decision.points : undefined),
    ],
    ...tasks.map((task): Column => [
      `${shortId(task.id)} of ${maxPointsOf([task])}`,
      ifGraded((one) => resultOf(one, task.id)?.points),
    ]),
    [
      'remark',
      (row) =>
        [
          ...(settings.roster && row.submission && !row.member ? ['It counts for nobody on the roster.'] : []),
          ...remarks(row, countedTasks),
          ...(warnings.get(row.submission?.id ?? '') ?? []).map(({ text }) => text),
        ].join(' '),
    ],
    // With a roster, only the rows of its members get a name.
    ['name', ({ member, submission }) => (settings.roster ? member : submission)?.name],
    ['group', ({ member }) => member?.group],
    ['id', ({ member }) => member?.id],
    ['login', ({ member }) => member?.login],
    ['email', ({ member }) => member?.email],
    ['submitted', ({ submission }) => submission && timingOf(submission)?.submitted],
    ['due', ({ submission }) => submission?.due],
    ['lateness', ({ submission }) => submission && lateness(submission)],
    ['raw points', ifGraded((one) => markOf(one).rawPoints)],
    ['same code', ifGraded(({ id }) => sets.get(id)?.map(describeSet).join('; '))],
    ['decision', ({ decision }) => decision.kind],
    ['gradebook mark', ({ decision }) => uploadedEntry(decision)?.mark],
    ['previous mark', ({ decision }) => uploadedEntry(decision)?.previous],
    ['basis', describeBasis],
    ['graded by', ({ submission }) => submission && describeGrader(submission.gradedBy)],
  ];
  const rows = results.rows.map((row) =>
    columns.map(([, cell]) => cell(row) ?? '').map((value) => (typeof value === 'string' ? escapeText(value) : value)),
  );
  return csvTable([columns.map(([heading]) => heading), ...rows]);
}

function lateness(submission: StoredSubmission): string {
  const seconds = timingOf(submission)?.secondsLate;
  if (typeof seconds === 'number') return formatLateness(seconds);
  return submission.isMarkedLate ? 'late' : '';
}

function describeSet({ task, set, submissions, solution }: SameCode): string {
  const others = [
    ...(submissions.length > 1 ? [`${plural(submissions.length - 1, 'other submission')} (set ${set})`] : []),
    ...(solution === undefined ? [] : [`the workbook's solution “${solution}”`]),
  ];
  return `${shortId(task)}: as ${others.join(' and ')}`;
}

function describeBasis({ decision }: ClassRow): string {
  const parts = decision.kind === 'marked' ? Object.entries(decision.basis) : [];
  return parts.map(([input, source]) => `${input}: ${source}`).join('; ');
}

function remarks({ decision, submission, isPending }: ClassRow, tasks: readonly Task[]): readonly string[] {
  if (decision.kind === 'nothing submitted') return [`Not graded: ${decision.why}`];
  if (decision.kind === 'held')
    return decision.holds.map((hold) => `${isPending ? '' : 'Held: '}${describeHold(hold)}`);
  if (decision.manual) return [`Set by hand: ${decision.manual.reason.replace(/(?<![.!?])$/, '.')}`];
  if (!submission) return [];
  return [
    ...missingTaskNotes(submission, tasks),
    ...submission.tasks.flatMap(({ result }) => {
      const text = result.problem?.message ?? result.remark;
      return text === undefined ? [] : [`${shortId(result.task)}: ${text}`];
    }),
    ...stoppedTestRemarks(submission),
    ...zeroScoreRemarks(submission, tasks),
    ...latenessNotes(submission),
    ...(submission.notes ?? []),
  ];
}

/** A remark for each task with tests that crashed or exceeded a limit. */
function stoppedTestRemarks(submission: StoredSubmission): readonly string[] {
  const tests = stoppedTests(submission);
  return [...new Set(tests.map(({ task }) => task))].map((task) => {
    const reasons = tests.filter((one) => one.task === task).map(({ reason }) => reason);
    return `${shortId(task)}: ${plural(reasons.length, 'test')} had to be stopped (${[...new Set(reasons)].join(', ')}).`;
  });
}

/** A remark for each task that scored zero, unless another remark already explains it. */
function zeroScoreRemarks(submission: StoredSubmission, tasks: readonly Task[]): readonly string[] {
  return tasks.flatMap(({ id }) => {
    const result = resultOf(submission, id);
    const first = result?.tests.find(({ verdict }) => verdict !== 'pass');
    const isExplained =
      result?.problem !== undefined ||
      result?.remark !== undefined ||
      stoppedTests(submission).some(({ task }) => task === id);
    return result?.points === 0 && first?.failure && !isExplained
      ? [`${shortId(id)}: no test passed. ${truncateText(first.failure.summary, SUMMARY_MAX)}`]
      : [];
  });
}
