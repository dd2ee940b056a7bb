import type { RunResult, Task } from '../../../../grading/results/model.ts';
import type { Backend } from '../../../../grading/runner/backend.ts';
import { prepareUnits } from '../../../../grading/runner/parent/prepare-job.ts';
import { createRunner, type Runner } from '../../../../grading/runner/runner.ts';
import type { SuiteOptions } from '../../../../harness/suite/binding.ts';
import type { TestLine } from '../../../../harness/suite/outcome.ts';
import { MissingFeatureError } from '../../features/browser-support.ts';
import { blobUrlOf } from '../../play/script-url.ts';
import { fetchAsset, fetchJson } from '../assets.ts';
import { taskOf, WORKBOOK_ROOT, type Book, type Sources } from '../book.ts';
import { MODULE_FOLDER, moduleUrl, SUITE_WORKER, suitesAsset, suiteUrl } from './asset-names.ts';
import { abandonOtherSources, loadSharedModules, startCompiler, memoryCompiler } from './compiler-client.ts';
import { launchWorker } from './suite-worker-process.ts';

/** The defaults of `grade <task>`. */
const options: SuiteOptions = { seeds: null, firstSeed: 1, explainsOneStep: true };

export interface GradingRequest {
  /** Must include the earlier tasks that a capstone uses. */
  readonly sources: Sources;
  /** Stops the run, which then returns partial results with `interrupted`. */
  readonly signal?: AbortSignal;
  readonly onTest?: (line: TestLine) => void;
  readonly onCounterexample?: (partial: RunResult) => void;
}

/** Grades one task in web workers, one run at a time. Both functions reject if the grader can't be downloaded. */
export interface TaskGrader {
  /**
   * Returns the result before diagnosis. Afterwards, the workers for the next run start by themselves. Rejects with a
   * `MissingFeatureError` as soon as the learner's code uses a feature that this browser lacks.
   */
  readonly grade: (request: GradingRequest) => Promise<RunResult>;
  /** Starts the workers ahead of the first run. */
  readonly preload: (sources: Sources) => Promise<void>;
}

export function openGrader(book: Book, taskId: string): TaskGrader {
  const task = taskOf(book, taskId);
  let latest: GradingRequest = { sources: {} };
  let runner: Runner | undefined;
  /** Aborted, with the error as its reason, if the current run needs a missing feature. */
  let missingFeature: AbortController | undefined;
  let queue: Promise<unknown> = Promise.resolve();
  const enqueue = <T>(request: GradingRequest, use: (runner: Runner) => Promise<T>): Promise<T> => {
    abandonOtherSources(request.sources);
    const result = queue.then(async () => {
      latest = request;
      runner ??= createRunner(
        { root: WORKBOOK_ROOT, tasks: [task], options },
        await loadWorkerBackend({
          book,
          task,
          options,
          currentSources: () => latest.sources,
          onMissingFeature: (error) => missingFeature?.abort(error),
        }),
      );
      return use(runner);
    });
    queue = result.catch(() => undefined);
    return result;
  };
  return {
    preload: (sources) => enqueue({ sources }, (ready) => ready.preload()),
    grade: (request) =>
      enqueue(request, async (ready) => {
        const { signal, onTest, onCounterexample } = request;
        missingFeature = new AbortController();
        const result = await ready.grade({
          signal: AbortSignal.any([missingFeature.signal, ...(signal ? [signal] : [])]),
          onTest: (_, line) => onTest?.(line),
          ...(onCounterexample && { onCounterexample }),
        });
        // Not awaited: the next run may begin while the workers are still loading.
        void ready.preload();
        missingFeature.signal.throwIfAborted();
        return result;
      }),
  };
}

export interface BackendRequest {
  readonly book: Book;
  readonly task: Task;
  readonly options: SuiteOptions;
  /** Called before each compilation. */
  readonly currentSources: () => Sources;
  /** Called if the learner's code needs a feature that this browser lacks. The run's results are then meaningless. */
  readonly onMissingFeature: (error: MissingFeatureError) => void;
}

/** Downloads what grading a task needs, and returns a backend that runs its suites in web workers. */
export async function loadWorkerBackend({
  book,
  task,
  options,
  currentSources,
  onMissingFeature,
}: BackendRequest): Promise<Backend> {
  const [script, suites, shared] = await Promise.all([
    fetchAsset(SUITE_WORKER).then((response) => response.text()),
    fetchJson<Readonly<Record<string, string>>>(suitesAsset(task.id)),
    loadSharedModules(),
    startCompiler(),
  ]);
  const scriptUrl = blobUrlOf(script);
  const modules = new Map(Object.entries(suites).map(([name, code]) => [suiteUrl(name), code]));
  const references: Record<string, string> = {};
  for (const [id, code] of Object.entries(shared.references)) {
    const url = moduleUrl(`references/${id}.mjs`);
    references[id] = url;
    modules.set(url, code);
  }
  return {
    cores: navigator.hardwareConcurrency,
    launch: (limits, onLine) => launchWorker({ scriptUrl, modules, limits, onLine, onMissingFeature }),
    openCompiler: () =>
      Promise.resolve(async () => {
        const { units, ...findings } = await prepareUnits(
          [task],
          memoryCompiler(book, currentSources(), 'module', modules),
        ).catch((error: unknown) => {
          if (error instanceof MissingFeatureError) onMissingFeature(error);
          throw error;
        });
        return { job: { folder: MODULE_FOLDER, options, references, units }, ...findings };
      }),
    ignoredFiles: () => [],
    close: () => URL.revokeObjectURL(scriptUrl),
  };
}
