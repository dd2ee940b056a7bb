import type { LoadProblem } from '../../../results/model.ts';
import type { CompiledScript } from '../../../runner/compile/compile-script.ts';
import { prepareEarlierParts } from '../../../runner/prepare-job.ts';
import { taskOf, type Book, type Sources } from '../book.ts';
import { memoryCompiler } from './memory-compiler.ts';

export { hasStubs } from '../language/client.ts';

/** Compiles the learner's files for this task and the earlier tasks that it uses to scripts, keyed by task id. */
export async function compileForPlay(
  book: Book,
  taskId: string,
  sources: Sources,
): Promise<Readonly<Record<string, string>> | LoadProblem> {
  const task = taskOf(book, taskId);
  const scripts = new Map<string, string>();
  const compiler = memoryCompiler(book, sources, 'script', scripts);
  const { problem, url } = await compiler.compile(task, 'submission.json');
  if (problem) return problem;
  const { own } = await prepareEarlierParts(task, compiler);
  return Object.fromEntries(
    Object.entries({ [taskId]: { url }, ...own }).map(([id, part]) => [
      id,
      (JSON.parse(scripts.get(part.url) ?? '{}') as CompiledScript).code,
    ]),
  );
}
