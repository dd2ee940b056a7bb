import type { LoadProblem, Task } from '../results/model.ts';
import type { CompiledScript } from '../runner/compile/compile-script.ts';
import { prepareEarlierParts, type PartCompiler } from '../runner/prepare-job.ts';
import type { LearnerScripts } from './play-setup.ts';

/**
 * Compiles the learner's files for this task and the earlier tasks that it uses (`task.own`), keyed by task id. The
 * compiler must produce scripts, because the engine can't import modules. `readOutput` returns what it wrote to a URL.
 */
export async function compileScripts(
  task: Task,
  compiler: PartCompiler,
  readOutput: (url: string) => string,
): Promise<LearnerScripts | LoadProblem> {
  const { problem, url } = await compiler.compile(task, 'submission.json');
  if (problem) return problem;
  const { own } = await prepareEarlierParts(task, compiler);
  return Object.fromEntries(
    Object.entries({ [task.id]: { url }, ...own }).map(([id, part]) => [
      id,
      (JSON.parse(readOutput(part.url)) as CompiledScript).code,
    ]),
  );
}
