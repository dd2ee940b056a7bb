import type { Mistake } from '../../../grading/diagnosis/mistake.ts';
import type { Task, TestResult } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/grammar.ts';
import { maxPointsOf, roundPoints } from '../../../grading/results/points.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { describeGrader } from '../storage/grader-version.ts';
import {
  groupByMistake,
  resultOf,
  stoppedTests,
  type ClassResults,
  type MistakeGroup,
} from '../marking/class-results.ts';
import { appealOptions, describeSettings, withoutOthersOverrides } from './describe-settings.ts';
import { latenessNotes } from './feedback.ts';
import { fillGradebook } from './gradebook.ts';
import { groupBy } from '../../../base/group-by.ts';
import { groupHolds, groupWarnings } from '../marking/notices.ts';
import type { UnnamedGroup } from '../marking/unnamed-failures.ts';
import { pointsTable, type PointsTable } from './points-table.ts';
import { linkTo, linkToRow, type Link } from './student-link.ts';
import { isFailed } from '../../../grading/results/lesson-steps.ts';
import { isNotWritten } from '../../../grading/results/verdicts.ts';
import { FAULT_LEAD } from '../../../learning/report/views/shared-texts.ts';
import { titleOf } from '../../../grading/results/test-title.ts';
import { percentOf } from '../../../base/arithmetic.ts';
import { mistakeCommandOf, wrongFileOf } from './wrong-files.ts';

/** The class page's template data. Plain JSON; untrusted text has been through `escapeText`. */
interface ClassView {
  /** Such as `300 submissions`. */
  readonly title: string;
  /** Messages about submissions that the statistics don't include. */
  readonly notices: readonly string[];
  /** How the marking scheme, the deadline and the roster were understood. */
  readonly settings: readonly string[];
  /** What was set for single students. It is folded, because the page's top may be shown to the class. */
  readonly exceptions: readonly string[];
  /** Each reason for holding marks, with the students that it concerns. */
  readonly held: readonly { readonly students: readonly Link[]; readonly why: string; readonly remedy: string }[];
  /** What the gradebook upload contains. */
  readonly gradebook: string;
  /** A warning about the whole class has no students. */
  readonly warnings: readonly { readonly students: readonly Link[]; readonly text: string }[];
  /** Numbered sets of submissions with identical code. `solution` names a workbook solution that also matches. */
  readonly sameCode: readonly {
    readonly set: number;
    readonly task: string;
    readonly solution: string;
    readonly students: readonly Link[];
  }[];
  /** The most common mistakes, shown with teaching notes. The rest are in `others`. */
  readonly explain: readonly MistakeView[];
  readonly others: readonly MistakeView[];
  /** The failures that no mistake names, most common first. The rarer ones are in `moreUnnamed`. */
  readonly unnamed: readonly UnnamedView[];
  readonly moreUnnamed: readonly UnnamedView[];
  readonly tasks: readonly TaskView[];
  readonly points: PointsTable;
  readonly notGraded: readonly { readonly student: Link; readonly why: string }[];
  /** Submissions with tests that crashed or exceeded a limit. `what` lists the tasks and verdicts. */
  readonly stopped: readonly { readonly student: Link; readonly what: string }[];
  /** Remarks on submissions, such as lateness. `says` is the text. */
  readonly notes: readonly { readonly student: Link; readonly says: string }[];
  /** Files that belong neither to a graded task nor to the workbook. */
  readonly ignored: readonly { readonly student: Link; readonly names: string }[];
  /** The command-line options that reproduce a submission's mark. */
  readonly again: string;
}

interface MistakeView {
  readonly title: string;
  /** Such as `task-03 Commitment`. */
  readonly task: string;
  /** Such as `27 of 120`. */
  readonly count: string;
  readonly percent: number;
  readonly students: readonly Link[];
  /** The mistake's first hint. `rule` is the second. */
  readonly question: string;
  readonly rule: string;
  readonly fix: string;
  readonly why: string;
  readonly source: string;
}

interface UnnamedView extends Pick<MistakeView, 'count' | 'students'> {
  /** Such as `task-03 Commitment, step 1`. */
  readonly task: string;
  readonly test: string;
  /** The failing row or scenario. */
  readonly example: string;
  readonly got: string;
  readonly expected: string;
  /** The code of one of the students, and the command that makes a hint of it. Empty if it was not stored. */
  readonly file: string;
  readonly command: string;
}

interface TaskView {
  readonly id: string;
  readonly title: string;
  /** The number of submissions that attempt the task. */
  readonly count: string;
  readonly median: string;
  readonly maxPoints: number;
  /** `full`, `some` and `none` count the submissions with all, some and no points. */
  readonly full: number;
  readonly some: number;
  readonly none: number;
  readonly fullPercent: number;
  readonly somePercent: number;
  /** Whether any submission didn't pass a test. */
  readonly hasDetails: boolean;
  /** Those whose file can't be run. They count in no test's row. */
  readonly unloaded: readonly Link[];
  /** The tests that at least one submission didn't pass, most failures first. */
  readonly failed: readonly {
    readonly name: string;
    readonly source: string;
    readonly count: string;
    readonly percent: number;
    /** The number of submissions for which the test stopped at a stub, or didn't run. */
    readonly unfinished: number;
  }[];
  readonly causesHeading: string;
  /** The functions that caused failures, most common first. */
  readonly causes: readonly { readonly name: string; readonly count: string; readonly students: readonly Link[] }[];
}

const EXPLAINED_MAX = 5;

export function classView(results: ClassResults, mistakes: readonly Mistake[], out: string): ClassView {
  const { settings, submissions, tasks, pendingIds } = results;
  const classRules = describeSettings(withoutOthersOverrides(settings, []));
  const mistakeViews = groupByMistake(results, mistakes).map((one) => mistakeView(one, results));
  const unnamedViews = results.unnamedFailures.map((one) => unnamedView(one, results, out));
  const links = new Map(submissions.map((one) => [one.id, linkTo(one)]));
  const shardNotice = settings.shard && `This is part ${settings.shard.index} of ${settings.shard.of} of the class.`;
  return {
    title: plural(submissions.length, 'submission'),
    notices: [
      ...(shardNotice ? [shardNotice] : []),
      ...(pendingIds.length > 0
        ? [`${pendingIds.length} of ${plural(pendingIds.length + submissions.length, 'submission')} not graded yet.`]
        : []),
    ],
    settings: [
      ...classRules,
      ...new Set(submissions.map(({ gradedBy }) => `Graded by ${describeGrader(gradedBy)}.`)),
    ].map(escapeText),
    exceptions: describeSettings(settings)
      .filter((line) => !classRules.includes(line))
      .map(escapeText),
    held: groupHolds(results.rows).map(({ rows, hold }) => ({
      students: rows.map(linkToRow),
      why: escapeText(hold.why),
      remedy: escapeText(hold.remedy),
    })),
    gradebook: escapeText(fillGradebook(results)?.summary ?? ''),
    warnings: groupWarnings(results.warnings).map(({ submissions: ids, text }) => ({
      students: ids.map((id) => links.get(id) ?? { name: escapeText(id), href: '' }),
      text: escapeText(text),
    })),
    sameCode: results.sameCode.map((same) => ({
      set: same.set,
      task: shortId(same.task),
      solution: same.solution ?? '',
      students: same.submissions.map(linkTo),
    })),
    explain: mistakeViews.slice(0, EXPLAINED_MAX),
    others: mistakeViews.slice(EXPLAINED_MAX),
    unnamed: unnamedViews.slice(0, EXPLAINED_MAX),
    moreUnnamed: unnamedViews.slice(EXPLAINED_MAX),
    tasks: tasks.map((task) => taskView(task, results)),
    points: pointsTable(results),
    notGraded: results.rows.flatMap((row) =>
      row.decision.kind === 'nothing submitted' ? { student: linkToRow(row), why: escapeText(row.decision.why) } : [],
    ),
    stopped: submissions.flatMap((submission) => {
      const tests = stoppedTests(submission);
      const text = [...new Set(tests.map(({ task, reason }) => `${shortId(task)}: ${reason}`))].join(', ');
      return tests.length === 0 ? [] : [{ student: linkTo(submission), what: text }];
    }),
    notes: submissions.flatMap((submission) => {
      const text = escapeText([...latenessNotes(submission), ...(submission.notes ?? [])].join(' '));
      return text === '' ? [] : [{ student: linkTo(submission), says: text }];
    }),
    ignored: submissions.flatMap((submission) =>
      submission.ignored.length === 0
        ? []
        : [{ student: linkTo(submission), names: escapeText(submission.ignored.join(', ')) }],
    ),
    again: appealOptions(settings, results.workbookTasks),
  };
}

function mistakeView(
  { mistake, task, submissions: affected }: MistakeGroup,
  { submissions, tasks }: ClassResults,
): MistakeView {
  const attempted = submissions.filter((one) => resultOf(one, task));
  const title = tasks.find(({ id }) => id === task)?.manifest.title ?? '';
  const [question = '', rule = ''] = mistake.hints ?? [];
  return {
    title: mistake.title,
    task: `${shortId(task)} ${title}`,
    count: `${affected.length} of ${attempted.length}`,
    percent: percentOf(affected.length, attempted.length),
    students: affected.map(linkTo),
    question,
    rule,
    fix: mistake.fix ?? '',
    why: mistake.why ?? '',
    source: mistake.source ?? '',
  };
}

function unnamedView(group: UnnamedGroup, { submissions }: ClassResults, out: string): UnnamedView {
  const { task, shown } = group;
  const { during = '', got, expected = '', summary } = shown.failure;
  const hasFile = group.source !== undefined;
  return {
    task: `${shortId(task.id)} ${task.manifest.title}${shown.step === undefined ? '' : `, step ${shown.step}`}`,
    count: `${group.submissions.length} of ${submissions.filter((one) => resultOf(one, task.id)).length}`,
    students: group.submissions.map(linkTo),
    test: titleOf(shown),
    example: escapeText(during),
    got: escapeText(got ?? summary),
    expected: escapeText(expected),
    file: hasFile ? wrongFileOf(group) : '',
    command: hasFile ? escapeText(mistakeCommandOf(group, out)) : '',
  };
}

function taskView(task: Task, { submissions }: ClassResults): TaskView {
  const { id, manifest } = task;
  const attempted = submissions.flatMap((submission) => resultOf(submission, id) ?? []);
  const points = attempted.map((one) => one.points).sort((a, b) => a - b);
  const maxPoints = maxPointsOf([task]);
  const full = points.filter((one) => one === maxPoints).length;
  const none = points.filter((one) => one === 0).length;
  const loaded = attempted.filter(({ problem }) => !problem);
  const isWrong = (test: TestResult): boolean => isFailed(test) && !isNotWritten(test);
  const failed = manifest.tests.map((listed) => {
    const { name, source } = listed;
    const open = loaded.flatMap(({ tests }) => tests.filter((test) => test.name === name && test.verdict !== 'pass'));
    const count = open.filter(isWrong).length;
    const percent = percentOf(count, attempted.length);
    return { name: titleOf(listed), source, count, percent, unfinished: open.length - count };
  });
  return {
    id: shortId(id),
    title: manifest.title,
    count: String(attempted.length),
    median: String(roundPoints(medianOf(points))),
    maxPoints,
    full,
    none,
    some: points.length - full - none,
    fullPercent: percentOf(full, points.length),
    somePercent: percentOf(points.length - full - none, points.length),
    hasDetails: attempted.some(({ tests }) => tests.some(({ verdict }) => verdict !== 'pass')),
    unloaded: submissions.filter((one) => resultOf(one, id)?.problem).map(linkTo),
    failed: failed
      .filter(({ count, unfinished }) => count + unfinished > 0)
      .sort((a, b) => b.count - a.count)
      .map((one) => ({ ...one, count: `${one.count} of ${attempted.length}` })),
    causesHeading: `${FAULT_LEAD} in`,
    causes: [...groupBy(submissions, (one) => [resultOf(one, id)?.cause?.function ?? ''])]
      .sort(([, a], [, b]) => b.length - a.length)
      .map(([name, students]) => ({
        name: escapeText(name),
        count: `${students.length} of ${attempted.length}`,
        students: students.map(linkTo),
      })),
  };
}

function medianOf(sorted: readonly number[]): number {
  const middle = sorted.length / 2;
  return ((sorted[Math.ceil(middle) - 1] ?? 0) + (sorted[Math.floor(middle)] ?? 0)) / 2;
}
