import type { Task } from '../../results/model.ts';
import { discover } from '../../workbook/discover.ts';
import { shortId } from '../../workbook/task-id.ts';
import { filesUsedByDevCheck } from '../task-inputs.ts';
import { readTestFiles, type TestFile } from './test-graph.ts';

export interface TestSelection {
  readonly tests: readonly string[];
  /** If present, the tests that go through all tasks need only these. */
  readonly tasks?: readonly string[];
  /** A changed file whose users are unknown, so that all tests were selected. */
  readonly unknownFile?: string;
}

const SLOW_TEST = /\.(?:e2e|suites)\.test\.ts$/;
const TASK_SELECTION = 'grader/testing/task-selection.ts';
/** Settings that every test runs under. */
const SETTINGS =
  /^(?!README\.md)[^/]+$|(?:package|tsconfig)\.json$|^grader\/(?:testing\/cleanup|support\/v8-flags)\.ts$/;
/** What learners read. Suites, mistakes and solutions are checked by grading instead. */
const PUBLISHED_FILE = /^tasks\/(?!.*(?:hidden|mistakes)\/)/;
/** Pages and figures outside the tasks' folders. A test that contains the captured text is assumed to use them. */
const SHARED_PAGE = /^tasks\/(figure|compar|production|glossary|interview-route|ctx\.md|README\.md)/;
/** The slow tests that publish or display every lesson. */
const PUBLISHING_TEST = /\/(?:hand-out|init|page-in-browser|pages|wording)\.(?:e2e|suites)\.test\.ts$/;
const READS_ALL_SOURCES = /fast-glob|findFiles|buildSync/;
const READS_ALL_TASKS = /(?:discover|referencesIn|loadMistakes)\((?:root|repository)\)/;

export function isSlowTest(path: string): boolean {
  return SLOW_TEST.test(path);
}

/** Returns a function that selects the tests that changed files can affect. Paths are relative to the workbook. */
export async function createTestSelector(root: string): Promise<(changed: readonly string[]) => TestSelection> {
  const all = readTestFiles(root);
  const { tasks } = await discover(root);
  const taskSweeps = all.filter(isTaskSweep);
  let filesByTask: ReadonlyMap<Task, readonly string[]> | undefined;

  const tasksUsing = (file: string): readonly Task[] => {
    if (!/^(?:tasks|solutions)\//.test(file)) return [];
    filesByTask ??= new Map(tasks.map((task) => [task, filesUsedByDevCheck(root, task)]));
    return tasks.filter((task) => filesByTask?.get(task)?.includes(file));
  };

  /** Returns no tests if the file's users are unknown. */
  const testsOf = (file: string): readonly TestFile[] => {
    if (SETTINGS.test(file)) return [];
    if (/^(?:grader|templates|README)/.test(file)) return testsOfSource(all, file);
    const users = tasksUsing(file);
    const [, page] = SHARED_PAGE.exec(file) ?? [];
    if (users.length === 0 && page === undefined) return [];
    return all.filter(
      (test) =>
        mayRead(test, file) ||
        (page !== undefined && test.code.includes(page)) ||
        users.some((task) => usesTask(test, task, tasks)),
    );
  };

  return (changed) => {
    const affected = changed.map((file) => ({ file, tests: testsOf(file) }));
    const unknownFile = affected.find(({ tests }) => tests.length === 0)?.file;
    if (unknownFile !== undefined) return { tests: all.map(({ path }) => path), unknownFile };
    const tests = [...new Set(affected.flatMap((one) => one.tests))].map(({ path }) => path).sort();
    const ids = [...new Set(changed.flatMap(tasksUsing))].map(({ id }) => id);
    const needsAllTasks = changed.some(
      (file) => SHARED_PAGE.test(file) || taskSweeps.some(({ dependencies }) => dependencies.has(file)),
    );
    return needsAllTasks || ids.length === 0 ? { tests } : { tests, tasks: ids };
  };
}

function testsOfSource(all: readonly TestFile[], file: string): readonly TestFile[] {
  const dependents = all.filter(({ dependencies }) => dependencies.has(file));
  if (dependents.length === 0 || file.endsWith('.test.ts')) return dependents;
  return [...dependents, ...all.filter(({ path, code }) => !isSlowTest(path) && READS_ALL_SOURCES.test(code))];
}

/** Whether a test may read a file of `tasks` or `solutions` without naming its task. */
function mayRead({ path, dependencies, mayReadTasks }: TestFile, file: string): boolean {
  if (dependencies.has(file)) return true;
  return isSlowTest(path) ? PUBLISHED_FILE.test(file) && PUBLISHING_TEST.test(path) : mayReadTasks;
}

function usesTask(test: TestFile, task: Task, allTasks: readonly Task[]): boolean {
  if (isTaskSweep(test) || namesTask(test, task)) return true;
  return READS_ALL_TASKS.test(test.code) && !allTasks.some((other) => namesTask(test, other));
}

function isTaskSweep({ dependencies }: TestFile): boolean {
  return dependencies.has(TASK_SELECTION);
}

function namesTask({ code }: TestFile, { id, manifest }: Task): boolean {
  return code.includes(shortId(id)) || code.includes(`'${manifest.part}'`);
}
