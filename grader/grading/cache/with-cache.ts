import { createHash } from 'node:crypto';
import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { gunzipSync, gzipSync } from 'node:zlib';
import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { RunResult, Task, TaskResult, Verdict } from '../results/model.ts';
import type { RunListener } from '../runner/parent/round.ts';
import type { Toolkit } from '../runner/toolkit.ts';
import { snapshotGrader, snapshotSubmissions } from './local-inputs.ts';
import { snapshotSharedInputs, snapshotTaskInputs } from './result-inputs.ts';
import { isUnchanged, type Snapshot } from './snapshot.ts';

/** Other verdicts may depend on the machine's load or memory. */
const REPEATABLE_VERDICTS: readonly Verdict[] = ['pass', 'fail', 'learner-error'];

export interface CacheRequest {
  readonly root: string;
  readonly toolkit: Toolkit;
  readonly tasks: readonly Task[];
  readonly options: SuiteOptions;
}

/** Runs and diagnoses tasks. */
export type Grade = (
  tasks: readonly Task[],
  listener?: Pick<RunListener, 'onAbnormalExit' | 'onTest'>,
) => Promise<RunResult>;

interface Inputs {
  readonly shared: readonly Snapshot[];
  readonly byTask: ReadonlyMap<string, TaskInputs>;
}

interface TaskInputs {
  readonly tests: Snapshot;
  readonly submissions: Snapshot;
  /** A hash of the task's and the shared inputs. */
  readonly key: string;
}

/** Reuses the results of unchanged tasks, and grades the others. A problem with the cache never fails a grading. */
export async function withCache(request: CacheRequest, grade: Grade): Promise<RunResult> {
  const { root, tasks, options } = request;
  const before = readInputs(request);
  if (!before) return grade(tasks);
  const results = new Map<string, TaskResult>();
  for (const [id, { key }] of before.byTask) {
    const result = await readEntry(root, id, key);
    if (result) results.set(id, { ...result, cached: true });
  }
  const missing = tasks.filter(({ id }) => !results.has(id));
  const run: RunResult =
    missing.length > 0
      ? await gradeAndStore({ ...request, tasks: missing }, before, grade)
      : { firstSeed: options.firstSeed, seeds: options.seeds, tasks: [] };
  for (const result of run.tasks) results.set(result.task, result);
  return { ...run, tasks: tasks.flatMap(({ id }) => results.get(id) ?? []) };
}

async function gradeAndStore(request: CacheRequest, before: Inputs, grade: Grade): Promise<RunResult> {
  // A killed process may leave no sign in the verdicts, for example if its test was retried with references.
  const killed = new Set<string>();
  // The check overlaps the tests. Started any earlier, it would delay their compilation.
  let check: Promise<boolean> | undefined;
  const canCacheTests = (): Promise<boolean> => (check ??= hasHermeticTests(request, before).catch(() => false));
  const run = await grade(request.tasks, {
    onAbnormalExit: ({ id }) => killed.add(id),
    onTest: () => void canCacheTests(),
  });
  if (!(await canCacheTests()) || run.interrupted || run.graderError !== undefined) return run;
  const repeatable = run.tasks.filter((result) => isRepeatable(result) && !killed.has(result.task));
  if (repeatable.length === 0 || !(await hasHermeticSubmissions(request, run).catch(() => false))) return run;
  // If a file was saved during the run, it is unknown which version was graded.
  if (!areUnchanged(request, before)) return run;
  for (const result of repeatable) {
    const key = before.byTask.get(result.task)?.key;
    if (key !== undefined) await writeEntry(request.root, key, result).catch(() => undefined);
  }
  return run;
}

/** Returns null if a file is unreadable. */
function readInputs(request: CacheRequest): Inputs | null {
  try {
    const shared = [snapshotGrader(request.root, request.toolkit, request.options), snapshotSharedInputs(request.root)];
    const byTask = request.tasks.map((task): [string, TaskInputs] => {
      const tests = snapshotTaskInputs(request.root, task);
      const submissions = snapshotSubmissions(request.root, task);
      const keys = [...shared, tests, submissions].map(({ key }) => key);
      return [task.id, { tests, submissions, key: createHash('sha256').update(keys.join()).digest('hex') }];
    });
    return { shared, byTask: new Map(byTask) };
  } catch {
    return null;
  }
}

/** The learner's files are read again, because a file system's clock may be too coarse for two quick saves. */
function areUnchanged({ root, tasks }: CacheRequest, { shared, byTask }: Inputs): boolean {
  try {
    return (
      shared.every(isUnchanged) &&
      tasks.every((task) => {
        const before = byTask.get(task.id);
        return (
          before && isUnchanged(before.tests) && isDeepStrictEqual(snapshotSubmissions(root, task), before.submissions)
        );
      })
    );
  } catch {
    return false;
  }
}

function isRepeatable({ tests, diagnoses, standIns = [] }: TaskResult): boolean {
  return (
    tests.every(({ verdict, failure }) => REPEATABLE_VERDICTS.includes(verdict) || isEndlessLoop(failure)) &&
    // Without `diagnoses`, the diagnosis itself has failed.
    (diagnoses !== undefined || tests.every(({ failure }) => !failure)) &&
    // The compiler has time and memory limits too.
    standIns.every(({ problem }) => !problem)
  );
}

/** Imported lazily, so that a cached run doesn't load the compiler. */
const loadChecks = (): Promise<typeof import('./hermetic.ts')> => import('./hermetic.ts');

/** Whether the suites, mistakes and references depend only on the hashed inputs. */
async function hasHermeticTests({ root, tasks }: CacheRequest, { shared, byTask }: Inputs): Promise<boolean> {
  const known = [...shared, ...tasks.flatMap(({ id }) => byTask.get(id)?.tests ?? [])].flatMap(({ files }) => files);
  return (await loadChecks()).areTestsHermetic(root, tasks, known);
}

/**
 * Whether the learner's code depended only on the hashed inputs. Tasks share processes, so one that changes a built-in
 * (which earns a `remark`) or a global can affect the results of the others.
 */
async function hasHermeticSubmissions({ root, tasks }: CacheRequest, run: RunResult): Promise<boolean> {
  if (run.tasks.some(({ remark }) => remark !== undefined)) return false;
  const notCompiled = run.tasks
    .flatMap((result) => [result, ...(result.standIns ?? [])])
    .filter(({ problem }) => problem && problem.kind !== 'load');
  const submissions = tasks
    .flatMap((task) => [task, ...(task.own ?? [])])
    .filter(({ id }) => !notCompiled.some(({ task }) => task === id))
    .map(({ submission }) => submission);
  return (await loadChecks()).areSubmissionsHermetic(root, submissions);
}

/** Enough to undo an edit or try other seeds without losing a result. */
export const ENTRIES_PER_TASK_MAX = 4;
export const ENTRY_BYTES_MAX = 1024 * 1024;

/** Stored as gzipped JSON, whose checksum detects damage and incomplete writes. */
interface Entry {
  readonly key: string;
  readonly result: TaskResult;
}

/** Returns undefined if the entry is missing or damaged. */
async function readEntry(root: string, task: string, key: string): Promise<TaskResult | undefined> {
  try {
    const entry = JSON.parse(gunzipSync(await readFile(entryFile(root, task, key))).toString()) as Entry;
    return entry.key === key ? entry.result : undefined;
  } catch {
    return undefined;
  }
}

/** Stores a result unless it is too large, and removes the task's oldest entries. */
async function writeEntry(root: string, key: string, result: TaskResult): Promise<void> {
  const bytes = gzipSync(JSON.stringify({ key, result } satisfies Entry));
  if (bytes.length > ENTRY_BYTES_MAX) return;
  const file = entryFile(root, result.task, key);
  const folder = dirname(file);
  await mkdir(folder, { recursive: true });
  await writeFile(file, bytes);
  const others = (await readdir(folder))
    .map((name) => join(folder, name))
    .filter((path) => path !== file && path.endsWith('.json.gz'));
  const dated = await Promise.all(others.map(async (path) => ({ path, savedAtMs: (await stat(path)).mtimeMs })));
  for (const { path } of dated.sort((a, b) => b.savedAtMs - a.savedAtMs).slice(ENTRIES_PER_TASK_MAX - 1))
    await rm(path, { force: true });
}

function entryFile(root: string, task: string, key: string): string {
  return join(root, '.grade', 'cache', task, `${key.slice(0, 16)}.json.gz`);
}
