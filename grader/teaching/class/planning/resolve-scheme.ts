import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { Task } from '../../../grading/results/model.ts';
import { addPoints, maxPointsOf } from '../../../grading/results/points.ts';
import { findTests, titleOf } from '../../../grading/results/test-title.ts';
import { selectTasks } from '../../../grading/workbook/select.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { compareTexts } from '../compare-texts.ts';
import { sortAndTruncate } from '../list-names.ts';
import { withoutOmittedTests } from '../marking/scheme.ts';
import type { MarkingScheme, OmittedTest, TaskPoints } from '../storage/settings.ts';
import { NONE, type ClassArguments, type ClassContext } from './class-arguments.ts';

/** The assigned tasks, and the folders that a path to one is relative to. */
interface Assignment extends Pick<ClassContext, 'root' | 'cwd'> {
  readonly tasks: readonly Task[];
}

const WEIGHT_MIN = 1;
const WEIGHT_MAX = 1000;
/** Points have two decimals, so the shares of a smaller total would be too coarse. */
const TOTAL_MIN = 10;

/** Combines `--weights` and `--omit-test` with the stored scheme. Throws a UsageError unless it fits the assignment. */
export function resolveScheme(
  args: Pick<ClassArguments, 'weights' | 'omitTest'>,
  stored: MarkingScheme,
  assignment: Assignment,
): MarkingScheme {
  const weights = resolveWeights(args.weights, stored.weights, assignment);
  const omittedTests = resolveOmittedTests([args.omitTest ?? []].flat(), stored.omittedTests, assignment);
  const scheme = { ...(weights && { weights }), ...(omittedTests.length > 0 && { omittedTests }) };
  const withoutPoints = withoutOmittedTests(assignment.tasks, scheme).find(
    (task) => maxPointsOf([task]) === 0 && (weights !== undefined || task.selectedTests !== undefined),
  );
  if (withoutPoints)
    throw new UsageError(
      `No test of ${shortId(withoutPoints.id)} would earn points. Remove the task from --tasks instead.`,
    );
  return scheme;
}

function resolveWeights(
  argument: ClassArguments['weights'],
  stored: TaskPoints = {},
  assignment: Assignment,
): TaskPoints | undefined {
  if (argument === NONE) return undefined;
  const given = argument === undefined ? stored : parseWeights([argument].flat().join(','), assignment);
  const ids = assignment.tasks.map(({ id }) => id);
  const lacking = ids.filter((id) => given[id] === undefined);
  if (lacking.length === ids.length) return undefined;
  // Otherwise `3=2`, meant as a factor, would make task 3 count a tenth as much as the others.
  if (lacking.length > 0)
    throw new UsageError(
      `${argument === undefined ? 'The stored --weights have' : '--weights has'} no points for ${sortAndTruncate(lacking.map(shortId)).join(', ')}. Give each assigned task its points, as in --tasks 3,4 --weights 3=30,4=10, or use --weights none.`,
    );
  const weights = Object.fromEntries(ids.map((id) => [id, given[id] ?? 0]));
  if (addPoints(Object.values(weights)) >= TOTAL_MIN) return weights;
  const tenfold = Object.entries(weights).map(([id, weight]) => `${shortId(id)}=${Math.round(100 * weight) / 10}`);
  throw new UsageError(
    `--weights gives points, which must add up to at least ${TOTAL_MIN}. These have the same proportions: --weights ${tenfold.join(',')}`,
  );
}

function parseWeights(argument: string, assignment: Assignment): TaskPoints {
  const weights: Record<string, number> = {};
  for (const item of argument.split(',')) {
    const [, name = '', number] = /^\s*(\S+?)\s*=\s*(\d+(?:\.\d\d?)?)\s*$/.exec(item) ?? [];
    const weight = Number(number);
    if (!(weight >= WEIGHT_MIN && weight <= WEIGHT_MAX))
      throw new UsageError(
        escapeText(
          `--weights needs each task with its points from ${WEIGHT_MIN} to ${WEIGHT_MAX}, such as 3=30,4=12.5, not \`${item}\`.`,
        ),
      );
    const tasks = findAssigned(name, assignment);
    if (tasks.length === 0)
      throw new UsageError(escapeText(`--weights names \`${name}\`, which is not one of the tasks in --tasks.`));
    for (const { id } of tasks) {
      if (id in weights) throw new UsageError(`--weights names ${shortId(id)} twice.`);
      weights[id] = weight;
    }
  }
  return weights;
}

/** The queries add to the stored tests, unless one is `none`. The result is sorted, so that equal schemes compare equal. */
function resolveOmittedTests(
  queries: readonly string[],
  stored: readonly OmittedTest[] = [],
  assignment: Assignment,
): readonly OmittedTest[] {
  const { tasks } = assignment;
  const allTests = tasks.flatMap(({ id, manifest }) => manifest.tests.map(({ name }) => ({ task: id, test: name })));
  const kept = queries.includes(NONE) ? [] : stored;
  const isSame = (a: OmittedTest, b: OmittedTest): boolean => a.task === b.task && a.test === b.test;
  const lost = kept.find(
    (one) => tasks.some(({ id }) => id === one.task) && !allTests.some((test) => isSame(test, one)),
  );
  if (lost)
    throw new UsageError(
      escapeText(
        `This assignment leaves out the test “${lost.test}”, but ${shortId(lost.task)} no longer has a test of that name. Nothing was changed. Add --omit-test none, and another --omit-test for each test that should stay out.`,
      ),
    );
  const omitted = [...kept, ...queries.filter((query) => query !== NONE).map((query) => findTest(query, assignment))];
  return omitted
    .filter((test, i) => omitted.findIndex((one) => isSame(test, one)) === i)
    .sort((a, b) => compareTexts(a.task, b.task) || compareTexts(a.test, b.test));
}

/** Resolves a unique part of a test's name, which may follow its task and a colon. */
function findTest(query: string, assignment: Assignment): OmittedTest {
  const [, prefix = '', rest = ''] = /^([\w-]+):\s*(.*)$/.exec(query) ?? [];
  const named = prefix === '' ? [] : findAssigned(prefix, assignment);
  const [tasks, part] = named.length > 0 ? [named, rest] : [assignment.tasks, query];
  const tests = tasks.flatMap(({ id, manifest }) => manifest.tests.map((test) => ({ ...test, task: id })));
  const found = part.trim() === '' ? [] : findTests(part, tests);
  const [first] = found;
  if (first && found.length === 1) return { task: first.task, test: first.name };
  const list = (listed: Readonly<typeof tests>): string =>
    listed.map((test) => `\n  ${escapeText(`${shortId(test.task)}: ${titleOf(test)}`)}`).join('');
  const shown = escapeText(query);
  if (first) throw new UsageError(`Several tests match “${shown}”. Give --omit-test one of these:${list(found)}`);
  const advice =
    tasks.length === 1
      ? `Give --omit-test a part of one of these names:${list(tests)}`
      : `To list a task's tests, give --omit-test "${shortId(tasks[0]?.id ?? '')}:".`;
  throw new UsageError(`No assigned test is named “${shown}”. ${advice}`);
}

function findAssigned(name: string, { tasks, root, cwd }: Assignment): readonly Task[] {
  const allIds = tasks.map(({ id }) => id);
  const { ids } = selectTasks([name], allIds, { root, cwd });
  return tasks.filter(({ id }) => ids.includes(id));
}
