import type { Mistake } from '../diagnosis/mistake.ts';
import type { Task } from '../results/model.ts';
import { escapeText } from '../support/escape.ts';
import { plural } from '../support/plural.ts';
import { maxPointsOf } from '../results/total-points.ts';
import { shortId } from '../workbook/task-id.ts';
import { mistakesMade, resultOf, stoppedTests, type ClassResults, type MadeMistake } from './class-results.ts';
import { classRows } from './class-rows.ts';
import { appealOptions, describeSettings } from './describe-settings.ts';
import { latenessNotes } from './feedback.ts';
import { groupBy } from './group-by.ts';
import { markOf } from './marks.ts';
import type { StoredSubmission } from './stored.ts';

/** What the page of a class tells. Plain JSON; every text has been through `escapeText`. */
interface ClassView {
  /** Such as `300 submissions`. */
  readonly title: string;
  /** What the numbers don't cover, as sentences. */
  readonly notices: readonly string[];
  /** How the deadline and the roster were understood. */
  readonly settings: readonly string[];
  readonly warnings: readonly { readonly submission: string; readonly text: string }[];
  readonly sameCode: readonly {
    readonly set: number;
    readonly task: string;
    readonly solution: string;
    readonly students: readonly Link[];
  }[];
  /** The commonest mistakes, with what to ask and to say; then the others. */
  readonly explain: readonly MistakeView[];
  readonly others: readonly MistakeView[];
  readonly tasks: readonly TaskView[];
  readonly students: readonly StudentView[];
  readonly notGraded: readonly { readonly name: string; readonly why: string }[];
  readonly stopped: readonly { readonly student: Link; readonly what: string }[];
  readonly notes: readonly { readonly student: Link; readonly says: string }[];
  readonly ignored: readonly { readonly student: Link; readonly names: string }[];
  /** How to grade a submission again, with the same result. */
  readonly again: string;
}

interface Link {
  readonly name: string;
  readonly href: string;
}

interface MistakeView {
  readonly title: string;
  /** Such as `task-03 Commitment`. */
  readonly task: string;
  /** Such as `27 of 120`. */
  readonly count: string;
  readonly percent: number;
  readonly students: readonly Link[];
  readonly question: string;
  readonly rule: string;
  readonly why: string;
  readonly source: string;
}

interface TaskView {
  readonly id: string;
  readonly title: string;
  /** Such as `120 handed in`. */
  readonly count: string;
  readonly median: string;
  readonly maxPoints: number;
  /** How many have all points, some, and none; and their shares in percent. */
  readonly full: number;
  readonly some: number;
  readonly none: number;
  readonly fullPercent: number;
  readonly somePercent: number;
  /** The tests that somebody failed, the hardest first. */
  readonly failed: readonly {
    readonly name: string;
    readonly source: string;
    readonly count: string;
    readonly percent: number;
  }[];
  /** The functions at fault, that of most submissions first. */
  readonly causes: readonly { readonly name: string; readonly count: string; readonly students: readonly Link[] }[];
}

interface StudentView extends Link {
  readonly points: number;
  /** One for each task; empty where none was handed in. */
  readonly cells: readonly string[];
}

const EXPLAINED_MAX = 5;

export function classView(results: ClassResults, mistakes: readonly Mistake[]): ClassView {
  const { settings, submissions, tasks, open } = results;
  const made = mistakesMade(results, mistakes).map((one) => mistakeView(one, results));
  const byShard = settings.shard && `This is part ${settings.shard.index} of ${settings.shard.of} of the class.`;
  return {
    title: plural(submissions.length, 'submission'),
    notices: [
      ...(byShard ? [byShard] : []),
      ...(open.length > 0
        ? [`${open.length} of ${plural(open.length + submissions.length, 'submission')} not graded yet.`]
        : []),
    ],
    settings: describeSettings(settings).map(escapeText),
    warnings: (settings.warnings ?? []).map(({ submission = 'Roster', text }) => ({
      submission: escapeText(submission),
      text: escapeText(text),
    })),
    sameCode: results.sameCode.map((same) => ({
      set: same.set,
      task: shortId(same.task),
      solution: same.solution ?? '',
      students: same.submissions.map(linkTo),
    })),
    explain: made.slice(0, EXPLAINED_MAX),
    others: made.slice(EXPLAINED_MAX),
    tasks: tasks.map((task) => taskView(task, results)),
    students: submissions
      .filter(({ problem }) => problem === null)
      .map((submission) => {
        const points = tasks.map(({ id }) => resultOf(submission, id)?.points);
        return {
          ...linkTo(submission),
          points: markOf(submission).points,
          cells: points.map((one) => (one === undefined ? '' : String(one))),
        };
      }),
    notGraded: classRows(results)
      .filter(({ status }) => status === 'not-graded')
      .map(({ label, member, why }) => ({ name: withName(label, member?.name), why: escapeText(why) })),
    stopped: submissions.flatMap((submission) => {
      const tests = stoppedTests(submission);
      const says = [...new Set(tests.map(({ task, test }) => `${shortId(task)}: ${test.verdict}`))].join(', ');
      return tests.length === 0 ? [] : [{ student: linkTo(submission), what: says }];
    }),
    notes: submissions.flatMap((submission) => {
      const says = escapeText([...latenessNotes(submission), ...(submission.notes ?? [])].join(' '));
      return says === '' ? [] : [{ student: linkTo(submission), says }];
    }),
    ignored: submissions.flatMap((submission) =>
      submission.ignored.length === 0
        ? []
        : [{ student: linkTo(submission), names: escapeText(submission.ignored.join(', ')) }],
    ),
    again: appealOptions(settings, results.workbookTasks.length),
  };
}

/** A folder's name may have a `#` or `?` in it. */
function linkTo({ id, name }: StoredSubmission): Link {
  return { name: withName(id, name), href: `students/${encodeURIComponent(id)}/report.html` };
}

function withName(id: string, name: string | undefined): string {
  return escapeText(!name || name === id ? id : `${name} (${id})`);
}

function mistakeView({ mistake, task, by }: MadeMistake, { submissions, tasks }: ClassResults): MistakeView {
  const written = submissions.filter((one) => resultOf(one, task));
  const title = tasks.find(({ id }) => id === task)?.manifest.title ?? '';
  const [question, rule] = mistake.hints;
  return {
    title: mistake.title,
    task: `${shortId(task)} ${title}`,
    count: `${by.length} of ${written.length}`,
    percent: percentOf(by.length, written.length),
    students: by.map(linkTo),
    question,
    rule,
    why: mistake.why,
    source: mistake.source,
  };
}

function taskView(task: Task, { submissions }: ClassResults): TaskView {
  const { id, manifest } = task;
  const written = submissions.flatMap((submission) => resultOf(submission, id) ?? []);
  const points = written.map((one) => one.points).sort((a, b) => a - b);
  const maxPoints = maxPointsOf([task]);
  const full = points.filter((one) => one === maxPoints).length;
  const none = points.filter((one) => one === 0).length;
  const failed = manifest.tests.map(({ name, source }) => {
    const count = written.filter(({ tests }) =>
      tests.some((test) => test.name === name && test.verdict !== 'pass'),
    ).length;
    return { name, source, count, percent: percentOf(count, written.length) };
  });
  return {
    id: shortId(id),
    title: manifest.title,
    count: String(written.length),
    median: String(medianOf(points)),
    maxPoints,
    full,
    none,
    some: points.length - full - none,
    fullPercent: percentOf(full, points.length),
    somePercent: percentOf(points.length - full - none, points.length),
    failed: failed
      .filter(({ count }) => count > 0)
      .sort((a, b) => b.count - a.count)
      .map((one) => ({ ...one, count: `${one.count} of ${written.length}` })),
    causes: [...groupBy(submissions, (one) => [resultOf(one, id)?.cause?.function ?? ''])]
      .sort(([, a], [, b]) => b.length - a.length)
      .map(([name, students]) => ({
        name: escapeText(name),
        count: `${students.length} of ${written.length}`,
        students: students.map(linkTo),
      })),
  };
}

/** Of an even number, the middle of the two in the middle. */
function medianOf(sorted: readonly number[]): number {
  const middle = sorted.length / 2;
  return ((sorted[Math.ceil(middle) - 1] ?? 0) + (sorted[Math.floor(middle)] ?? 0)) / 2;
}

function percentOf(count: number, of: number): number {
  return of === 0 ? 0 : Math.round((100 * count) / of);
}
