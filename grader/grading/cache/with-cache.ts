import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { pathIn } from '../../base/system/relative-paths.ts';
import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import { endsTesting } from '../results/ends-testing.ts';
import { isFailed } from '../results/lesson-steps.ts';
import type { RunResult, Task, TaskResult, TestResult, Verdict } from '../results/model.ts';
import type { RunListener } from '../runner/parent/round.ts';
import type { Toolkit } from '../runner/toolkit.ts';
import type { CacheKeys, CacheKind } from './cache-kinds.ts';
import { readEntry, writeEntry } from './entries.ts';
import { snapshotGrader } from './local-inputs.ts';
import { snapshotSharedInputs, snapshotTaskInputs } from './result-inputs.ts';
import { isUnchanged, type Snapshot } from './snapshot.ts';

/** Other verdicts may depend on the machine's load or memory. */
const REPEATABLE_VERDICTS: readonly Verdict[] = ['pass', 'fail', 'learner-error'];

export interface CacheRequest {
  readonly root: string;
  readonly toolkit: Toolkit;
  /** A task may appear several times with different submissions. */
  readonly tasks: readonly Task[];
  readonly options: SuiteOptions;
}

/** Returns the tasks' results in their order. */
export type Grade = (
  tasks: readonly Task[],
  listener?: Pick<RunListener, 'onAbnormalExit' | 'onTest'>,
) => Promise<RunResult>;

interface Inputs {
  readonly shared: readonly Snapshot[];
  readonly byTask: ReadonlyMap<Task, TaskInputs>;
}

interface TaskInputs {
  readonly tests: Snapshot;
  readonly submissions: Snapshot;
  readonly keys: CacheKeys;
}

/** Reuses the results of unchanged tasks, and grades the others. A problem with the cache never fails a grading. */
export async function withCache(kind: CacheKind, request: CacheRequest, grade: Grade): Promise<RunResult> {
  const { root, tasks, options } = request;
  const before = readInputs(kind, request);
  if (!before) return grade(tasks);
  const results = new Map<Task, TaskResult | undefined>();
  for (const [task, { keys }] of before.byTask) {
    const result = await readEntry(kind.fileOf(root, task.id, keys), keys.whole);
    if (result) results.set(task, { ...result, file: pathIn(root, task.submission), cached: true });
  }
  const missing = tasks.filter((task) => !results.has(task));
  const run: RunResult =
    missing.length > 0
      ? await gradeAndStore(kind, { ...request, tasks: missing }, before, grade)
      : { firstSeed: options.firstSeed, seeds: options.seeds, tasks: [] };
  for (const [i, task] of missing.entries()) results.set(task, run.tasks[i]);
  return { ...run, tasks: tasks.flatMap((task) => results.get(task) ?? []) };
}

async function gradeAndStore(kind: CacheKind, request: CacheRequest, before: Inputs, grade: Grade): Promise<RunResult> {
  // A killed process may leave no sign in the verdicts, for example if its test was retried with references.
  const killed = new Set<Task>();
  // The check overlaps the tests. Started any earlier, it would delay their compilation.
  let check: Promise<boolean> | undefined;
  const canCacheTests = (): Promise<boolean> => (check ??= hasHermeticTests(kind, request, before).catch(() => false));
  const run = await grade(request.tasks, {
    onAbnormalExit: (task) => killed.add(task),
    onTest: () => void canCacheTests(),
  });
  if (!(await canCacheTests()) || run.interrupted || run.graderError !== undefined) return run;
  const repeatable = request.tasks.flatMap((task, i) => {
    const [result, inputs] = [run.tasks[i], before.byTask.get(task)];
    return result && inputs && isRepeatable(kind, task, result) && !killed.has(task) ? { result, ...inputs } : [];
  });
  if (repeatable.length === 0 || !(await hasHermeticSubmissions(request, run).catch(() => false))) return run;
  // If a file was saved during the run, it is unknown which version was graded.
  if (!areUnchanged(kind, request, before)) return run;
  for (const { result, keys } of repeatable) {
    const file = kind.fileOf(request.root, result.task, keys);
    await writeEntry(file, keys.whole, result)
      .then(() => kind.prune(file))
      .catch(() => undefined);
  }
  return run;
}

/** Returns null if a file is unreadable. */
function readInputs(kind: CacheKind, { root, toolkit, tasks, options }: CacheRequest): Inputs | null {
  try {
    const shared = [snapshotGrader(root, toolkit, options), snapshotSharedInputs(root, kind)];
    const testsById = new Map<string, Snapshot>();
    const byTask = tasks.map((task): [Task, TaskInputs] => {
      const tests = testsById.getOrInsertComputed(task.id, () => snapshotTaskInputs(root, task, kind));
      const submissions = kind.snapshotSubmissions(root, task);
      const keys = { tests: keyOf([...shared, tests]), whole: keyOf([...shared, tests, submissions]) };
      return [task, { tests, submissions, keys }];
    });
    return { shared, byTask: new Map(byTask) };
  } catch {
    return null;
  }
}

function keyOf(snapshots: readonly Snapshot[]): string {
  return createHash('sha256')
    .update(snapshots.map(({ key }) => key).join())
    .digest('hex');
}

/** The submissions are read again, because a file system's clock may be too coarse for two quick saves. */
function areUnchanged(kind: CacheKind, { root, tasks }: CacheRequest, inputs: Inputs): boolean {
  try {
    return (
      testSnapshotsOf(tasks, inputs).every(isUnchanged) &&
      tasks.every((task) =>
        isDeepStrictEqual(kind.snapshotSubmissions(root, task), inputs.byTask.get(task)?.submissions),
      )
    );
  } catch {
    return false;
  }
}

function testSnapshotsOf(tasks: readonly Task[], { shared, byTask }: Inputs): readonly Snapshot[] {
  return [...shared, ...new Set(tasks.flatMap((task) => byTask.get(task)?.tests ?? []))];
}

function isRepeatable({ isDiagnosed }: CacheKind, task: Task, result: TaskResult): boolean {
  const { tests, diagnoses, standIns = [] } = result;
  const hasFailed = tests.some(({ failure }) => failure);
  const hasStopped = tests.some((test) => isFailed(test) && endsTesting(task.options ?? {}, test));
  const isLeftOut = ({ name, verdict }: TestResult): boolean =>
    verdict === 'not-run' && (hasStopped || task.selectedTests?.includes(name) === false);
  return (
    tests.every(
      (test) => REPEATABLE_VERDICTS.includes(test.verdict) || isEndlessLoop(test.failure) || isLeftOut(test),
    ) &&
    // Without `diagnoses`, the diagnosis itself has failed.
    (!isDiagnosed || diagnoses !== undefined || !hasFailed) &&
    // The compiler has time and memory limits too.
    standIns.every(({ problem }) => !problem)
  );
}

/** Imported lazily, so that a cached run doesn't load the compiler. */
const loadChecks = (): Promise<typeof import('./hermetic.ts')> => import('./hermetic.ts');

/** Whether the suites, mistakes and references depend only on the hashed inputs. */
async function hasHermeticTests(kind: CacheKind, { root, tasks }: CacheRequest, inputs: Inputs): Promise<boolean> {
  const known = testSnapshotsOf(tasks, inputs).flatMap(({ files }) => files);
  const distinct = new Map(tasks.map((task) => [task.id, task]));
  return (await loadChecks()).areTestsHermetic(root, [...distinct.values()], known, kind);
}

/**
 * Whether the submissions depended only on the hashed inputs. Tasks share processes, so one that changes a built-in
 * (which earns a `remark`) or a global can affect the results of the others.
 */
async function hasHermeticSubmissions({ root, tasks }: CacheRequest, run: RunResult): Promise<boolean> {
  if (run.tasks.some(({ remark }) => remark !== undefined)) return false;
  const submissions = tasks.flatMap((task, i) => {
    const result = run.tasks[i];
    const notCompiled = [...(result ? [result] : []), ...(result?.standIns ?? [])]
      .filter(({ problem }) => problem && problem.kind !== 'load')
      .map((part) => part.task);
    return [task, ...(task.own ?? [])].filter(({ id }) => !notCompiled.includes(id)).map((one) => one.submission);
  });
  return (await loadChecks()).areSubmissionsHermetic(root, submissions);
}
