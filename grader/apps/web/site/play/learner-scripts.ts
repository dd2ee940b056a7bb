import { REFERENCE_ONLY, type LearnerCode } from '../../../../learning/play/play-setup.ts';
import type { LoadProblem, Task } from '../../../../grading/results/model.ts';
import type { Book, Sources } from '../book.ts';

/** Compiles the code that the task's cluster runs, without running it. */
export async function compileLearnerCode(book: Book, task: Task, sources: Sources): Promise<LearnerCode | LoadProblem> {
  if (sources[task.id] === undefined) return REFERENCE_ONLY;
  // Imported on demand because it loads the compiler.
  const { compileForPlay } = await import('../grading/compile-for-play.ts');
  return compileForPlay(book, task, sources);
}
