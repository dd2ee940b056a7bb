import { csvTable } from '../pipeline/formats/csv.ts';
import { cut } from '../pipeline/formats/cut.ts';
import type { Task } from '../pipeline/model.ts';
import { escapeText } from '../pipeline/report/escape.ts';
import { plural } from '../pipeline/report/plural.ts';
import { shortId } from '../pipeline/task-id.ts';
import { notGraded, resultOf, stoppedTests, type ClassResults } from './class-results.ts';
import type { StoredSubmission } from './stored.ts';

/** An error's message may be as long as its author likes. */
const SUMMARY_MAX = 200;

/** A row for each submission: its points in all and in each task, nothing where none was handed in, and what else is to be said. */
export function scoresTable(results: ClassResults): string {
  const { submissions, tasks, open } = results;
  // Behind all else: whoever reads the table by its columns finds them where they have always been.
  const areNamed = submissions.some(({ name }) => name !== undefined);
  const person = ({ name = '', group = '' }: StoredSubmission): readonly string[] =>
    areNamed ? [escapeText(name), escapeText(group)] : [];
  const maxPoints = tasks.map(({ manifest }) => sum(manifest.tests.map(({ points }) => points)));
  const rows = submissions
    .filter(({ problem }) => problem === null)
    .map((submission) => {
      const points = tasks.map(({ id }) => resultOf(submission, id)?.points);
      const problems = submission.tasks.flatMap(({ result }) =>
        result.problem ? [`${shortId(result.task)}: ${result.problem.message}`] : [],
      );
      const remarks = submission.tasks.flatMap(({ result }) =>
        result.remark === undefined || result.problem ? [] : [`${shortId(result.task)}: ${result.remark}`],
      );
      const nothing = points.every((one) => one === undefined)
        ? ['Nothing was handed in for these tasks, or only starters.']
        : [];
      const said = escapeText(
        [
          ...nothing,
          ...problems,
          ...remarks,
          ...stopped(submission),
          ...failedWhole(submission, tasks),
          ...(submission.notes ?? []),
        ].join(' '),
      );
      return [
        escapeText(submission.id),
        sum(points.map((one) => one ?? 0)),
        ...points.map((one) => one ?? ''),
        said,
        ...person(submission),
      ];
    });
  const emptyRow = (name: string, why: string): readonly string[] => [
    escapeText(name),
    '',
    ...tasks.map(() => ''),
    escapeText(why),
    ...(areNamed ? ['', ''] : []),
  ];
  return csvTable([
    [
      'submission',
      `points of ${sum(maxPoints)}`,
      ...tasks.map(({ id }, i) => `${shortId(id)} of ${maxPoints[i] ?? 0}`),
      'remark',
      ...(areNamed ? ['name', 'group'] : []),
    ],
    ...rows,
    ...notGraded(results).map(({ name, why }) => emptyRow(name, `Not graded: ${why}`)),
    ...open.map((id) => emptyRow(id, 'Not graded yet: grade the class again, and only what is missing is done.')),
  ]);
}

/** Points that are missing because the code never ended, or took too much. */
function stopped(submission: StoredSubmission): readonly string[] {
  const tests = stoppedTests(submission);
  return [...new Set(tests.map(({ task }) => task))].map((task) => {
    const own = tests.filter((one) => one.task === task).map(({ test }) => test.verdict);
    return `${shortId(task)}: ${plural(own.length, 'test')} had to be stopped (${[...new Set(own)].join(', ')}).`;
  });
}

/** What became of code that runs and passes nothing. */
function failedWhole(submission: StoredSubmission, tasks: readonly Task[]): readonly string[] {
  return tasks.flatMap(({ id }) => {
    const result = resultOf(submission, id);
    const first = result?.tests.find(({ verdict }) => verdict !== 'pass');
    const isSaid =
      result?.problem !== undefined ||
      result?.remark !== undefined ||
      stoppedTests(submission).some(({ task }) => task === id);
    return result?.points === 0 && first?.failure && !isSaid
      ? [`${shortId(id)}: no test passed. ${cut(first.failure.summary, SUMMARY_MAX)}`]
      : [];
  });
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
