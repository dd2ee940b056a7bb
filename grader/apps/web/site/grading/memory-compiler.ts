import type { Task } from '../../../../grading/results/model.ts';
import type { CompiledForm } from '../../../../grading/runner/compile/compile-script.ts';
import type { PartCompiler } from '../../../../grading/runner/parent/prepare-job.ts';
import { starterOf, type Book, type Sources } from '../book.ts';
import { hasStubs } from '../language/client.ts';
import { moduleUrl } from './asset-names.ts';
import { compileInWorker, requireSupportedSyntax } from './compiler-client.ts';

/** Creates a compiler that reads the learner's `sources`, and stores its output in `modules` by URL. */
export function memoryCompiler(
  book: Book,
  sources: Sources,
  form: CompiledForm,
  modules: Map<string, string>,
): PartCompiler {
  const sourceOf = (task: Task): string => sources[task.id] ?? starterOf(book.tasks, task.id);
  return {
    compile: async (task, name) => {
      const { output, ...result } = await compileInWorker(task, sourceOf(task), form);
      const url = moduleUrl(name);
      if (output !== undefined) {
        await requireSupportedSyntax(task, output, form);
        modules.set(url, output);
      }
      return { ...result, url };
    },
    hasStubs: async (task) => sourceOf(task) === starterOf(book.tasks, task.id) || hasStubs(sourceOf(task)),
  };
}
