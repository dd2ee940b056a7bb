import { compileScripts } from '../../../play/compile-scripts.ts';
import type { LearnerScripts } from '../../../play/play-setup.ts';
import type { LoadProblem, Task } from '../../../results/model.ts';
import type { Book, Sources } from '../book.ts';
import { memoryCompiler } from './memory-compiler.ts';

export { hasStubs, isStarter } from '../language/client.ts';

export function compileForPlay(book: Book, task: Task, sources: Sources): Promise<LearnerScripts | LoadProblem> {
  const outputs = new Map<string, string>();
  return compileScripts(task, memoryCompiler(book, sources, 'script', outputs), (url) => outputs.get(url) ?? '{}');
}
