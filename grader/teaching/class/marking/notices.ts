import { shortId } from '../../../grading/workbook/task-names.ts';
import type { Warning } from '../roster/assign.ts';
import { describeRow, findPersonalMarks, rowsBySubmission, type ClassRow } from './class-rows.ts';
import { describeGrader } from '../storage/grader-version.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { Hold } from './holds.ts';
import { findDisplacedMarks } from './manual-marks.ts';
import { describeTotalChange } from './total-change.ts';
import { totalOf } from './mark-totals.ts';
import { markOf } from './marks.ts';
import type { ClassSettings, ManualMark, Member } from '../storage/settings.ts';
import type { StoredSubmission } from '../storage/stored.ts';

/* Groups repeated messages, for the screen and the page. */

export interface HoldGroup {
  readonly hold: Hold;
  readonly rows: readonly ClassRow[];
}

export interface WarningGroup {
  readonly text: string;
  /** Empty for a warning about the roster or the whole class. */
  readonly submissions: readonly string[];
}

const NO_CODE = 'Something was handed in, but no code that can be graded. Look at it before you enter a zero.';

/** Leaves out the submissions that only wait to be graded. */
export function groupHolds(rows: readonly ClassRow[]): readonly HoldGroup[] {
  const all = rows.flatMap((row) =>
    row.decision.kind === 'held' && !row.isPending ? row.decision.holds.map((hold) => ({ hold, row })) : [],
  );
  return [...groupBy(all, ({ hold }) => [hold.why]).values()].flatMap(([first, ...others]) =>
    first ? { hold: first.hold, rows: [first, ...others].map(({ row }) => row) } : [],
  );
}

export function groupWarnings(warnings: readonly Warning[]): readonly WarningGroup[] {
  return [...groupBy(warnings, ({ text }) => [text])].map(([text, same]) => ({
    text,
    submissions: [...new Set(same.flatMap(({ submission }) => submission ?? []))],
  }));
}

/** Returns the warnings about the roster and the download, followed by those about graded submissions. */
export function collectWarnings(
  { warnings = [], manualMarks = [], members = [], submissions }: ClassSettings,
  rows: readonly ClassRow[],
): readonly Warning[] {
  const decided = rows.flatMap(({ submission, decision }) =>
    submission && decision.kind !== 'held' && !('manual' in decision) ? submission : [],
  );
  return [
    ...checkGraders([...new Set(rows.flatMap(({ submission }) => submission ?? []))]),
    ...warnings,
    ...checkManualMarks(manualMarks, members, submissions, rows),
    ...rows.flatMap(checkManualTotal),
    ...checkSharedReports(rows),
    ...[...new Set(decided)].flatMap((submission) => {
      const { id, problem, tooLate } = submission;
      return [
        ...(submission.warnings ?? []),
        ...(problem !== null && !tooLate ? [NO_CODE] : []),
        ...describeZeros(submission),
      ].map((text) => ({ submission: id, text }));
    }),
  ];
}

/** Warns if the results don't all come from the same tests, grader and Node.js. */
function checkGraders(submissions: readonly StoredSubmission[]): readonly Warning[] {
  const graders = groupBy(submissions, ({ tasks, gradedBy }) => (tasks.length > 0 ? [describeGrader(gradedBy)] : []));
  const results = submissions.flatMap(({ tasks }) => tasks);
  const lastSuites = new Map(results.map(({ result, suites }) => [result.task, suites]));
  if (graders.size <= 1 && results.every(({ result, suites }) => suites === lastSuites.get(result.task))) return [];
  const counts = [...graders].map(([grader, same]) => `${same.length} from ${grader}`);
  const what = graders.size > 1 ? `graders: ${counts.join(', ')}` : 'versions of the tests or the grader';
  return [
    {
      text: `The class mixes results of different ${what}. To grade everybody alike, run the whole class in the sandbox.`,
    },
  ];
}

/** Returns warnings about zeros that come from a starter, or from a file that can't be run. */
function describeZeros({ tasks, ignored }: StoredSubmission): readonly string[] {
  if (tasks.length > 0 && tasks.every(({ isStarter }) => isStarter))
    return [
      `Only starters were found, which earn 0.${ignored.length > 0 ? ' The page lists other files: look at them first.' : ''}`,
    ];
  return tasks.flatMap(({ result: { task, problem } }) =>
    problem ? `${shortId(task)} earns 0 because the file can't be run. The report says why.` : [],
  );
}

/** Warns of marks that have lost their owner, and of those that the tests now exceed. */
function checkManualMarks(
  marks: readonly ManualMark[],
  members: readonly Member[],
  submissions: readonly string[],
  rows: readonly ClassRow[],
): readonly Warning[] {
  return [
    ...findDisplacedMarks(marks, members, submissions).map(({ name }) => ({
      text: `The mark that you set for ${name} is not used, because it no longer fits exactly one student. Withdraw it with --only "${name}" --mark none, and set it again.`,
    })),
    ...rows.flatMap(({ submission, decision }) =>
      submission && decision.kind === 'marked' && decision.manual && markOf(submission).points > decision.points
        ? { submission: submission.id, text: 'The tests give more than the mark that you set, which still counts.' }
        : [],
    ),
  ];
}

/** Names the marks that no report shows. */
function checkSharedReports(rows: readonly ClassRow[]): readonly Warning[] {
  return [...rowsBySubmission(rows)].flatMap(([submission, authors]) =>
    findPersonalMarks(authors).map((row) => ({
      submission,
      text: `The team shares one report, so it leaves out the mark and reason of ${describeRow(row)}. Send the reason yourself.`,
    })),
  );
}

/** Warns of a manual mark that counts although its total has changed, or may have. */
function checkManualTotal({ submission, decision }: ClassRow): readonly Warning[] {
  if (decision.kind !== 'marked' || !decision.manual) return [];
  const { manual, totalChange } = decision;
  const { name, mark, maximum, taskPoints, isTotalInferred } = manual;
  const warn = (text: string): readonly Warning[] => [
    {
      ...(submission && { submission: submission.id }),
      text: `${text} To confirm or change it, set it again with --only "${name}" --mark <number> --reason <text>.`,
    },
  ];
  if (totalChange) return warn(`${describeTotalChange(name, totalChange)} It keeps its share.`);
  if (!taskPoints || !isTotalInferred || maximum !== null || mark === 0) return [];
  return warn(
    `The mark that you set for ${name} counts as ${mark} of ${totalOf(taskPoints)} points. An earlier version stored it without the total, which may have been different then.`,
  );
}
