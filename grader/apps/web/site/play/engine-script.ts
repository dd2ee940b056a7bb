import type { LoadProblem, Task } from '../../../../grading/results/model.ts';
import {
  REFERENCE_ONLY,
  engineSetupOf,
  learnerModulesSource,
  type LearnerCode,
} from '../../../../learning/play/play-setup.ts';
import { fetchPacked } from '../assets.ts';
import type { Book, Sources } from '../book.ts';
import { ENGINE_ASSET, ENGINE_GLOBAL } from './play-data.ts';

/** Compiles the code that the task's cluster runs, without running it. */
export async function compileLearnerCode(book: Book, task: Task, sources: Sources): Promise<LearnerCode | LoadProblem> {
  if (sources[task.id] === undefined) return REFERENCE_ONLY;
  // Imported on demand because it loads the compiler.
  const { compileForPlay } = await import('../grading/compile-for-play.ts');
  return compileForPlay(book, task, sources);
}

/** Returns the script of the worker that runs a task's cluster with this code. */
export async function engineScriptFor(task: Task, code: LearnerCode): Promise<string> {
  const engine = await fetchPacked(ENGINE_ASSET);
  // The engine comes first, because it removes the worker's storage and network APIs.
  return `${engine}\n${ENGINE_GLOBAL}.start(${JSON.stringify(engineSetupOf(task, code))}, ${learnerModulesSource(code)}, ${ENGINE_GLOBAL}.references);`;
}
