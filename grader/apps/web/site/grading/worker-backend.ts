import type { SuiteOptions } from '../../../../harness/suite/binding.ts';
import type { Task } from '../../../../grading/results/model.ts';
import type { Backend } from '../../../../grading/runner/backend.ts';
import { prepareUnits } from '../../../../grading/runner/parent/prepare-job.ts';
import { MissingFeatureError } from '../../features/missing-feature.ts';
import { blobUrlOf } from '../../play/script-url.ts';
import { fetchAsset, fetchJson } from '../assets.ts';
import type { Book, Sources } from '../book.ts';
import { MODULE_FOLDER, moduleUrl, SUITE_WORKER, suitesAsset, suiteUrl } from './asset-names.ts';
import { loadSharedModules, startCompiler } from './compiler-client.ts';
import { memoryCompiler } from './memory-compiler.ts';
import { launchWorker } from './suite-worker-process.ts';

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
