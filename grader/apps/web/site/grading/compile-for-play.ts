import { compileScripts } from '../../../../learning/play/compile-scripts.ts';
import type { LearnerCode } from '../../../../learning/play/play-setup.ts';
import type { LoadProblem, Task } from '../../../../grading/results/model.ts';
import { starterOf, type Book, type Sources } from '../book.ts';
import { isStarter } from '../language/client.ts';
import { memoryCompiler } from './compiler-client.ts';

export function compileForPlay(book: Book, task: Task, sources: Sources): Promise<LearnerCode | LoadProblem> {
  const outputs = new Map<string, string>();
  return compileScripts(task, {
    ...memoryCompiler(book, sources, 'script', outputs),
    isStarter: async ({ id }) => {
      const source = sources[id];
      return source === undefined || source === starterOf(book.tasks, id) || isStarter(source);
    },
    readOutput: (url) => outputs.get(url) ?? '{}',
  });
}
