import { isComparableWithReference, nodeFactoryOf } from '../../protocols/index.ts';
import type { LoadProblem, Task, TaskManifest } from '../../grading/results/model.ts';
import type { CompiledScript } from '../../grading/runner/compile/compile-script.ts';
import { insertPathHooks } from '../../grading/runner/compile/insert-path-hooks.ts';
import { prepareEarlierParts, type PartCompiler } from '../../grading/runner/parent/prepare-job.ts';
import { REFERENCE_ONLY, type LearnerCode } from './play-setup.ts';

/** Must produce scripts, because the engine can't import modules. */
export interface PlayCompiler extends PartCompiler {
  /** Whether every function of the task's file is a stub. */
  readonly isStarter: (task: Task) => Promise<boolean>;
  /** Returns what `compile` wrote to a URL. */
  readonly readOutput: (url: string) => string;
}

/**
 * Compiles the learner's files for this task and the earlier tasks that it uses (`task.own`), and decides which
 * functions the reference supplies. The pages and the terminal both decide here, so a run is the same in all of them.
 */
export async function compileScripts(task: Task, compiler: PlayCompiler): Promise<LearnerCode | LoadProblem> {
  const hasStubs = await compiler.hasStubs(task);
  if (hasStubs && (await compiler.isStarter(task))) return REFERENCE_ONLY;
  const { problem, url, stubs } = await compiler.compile(task, 'submission.json');
  if (problem) return problem;
  let standIns: readonly string[] = [];
  // The reference can't stand in for a function of a whole node, whose design is the learner's own.
  if (hasStubs && isComparableWithReference(task.manifest.part)) {
    if (!stubs || stubs.length === task.manifest.exports.length) return REFERENCE_ONLY;
    standIns = chooseStandIns(task.manifest, stubs);
  }
  const { own } = await prepareEarlierParts(task, compiler);
  const scripts = Object.entries({ [task.id]: { url }, ...own }).map(
    ([id, part]) => [id, (JSON.parse(compiler.readOutput(part.url)) as CompiledScript).code] as const,
  );
  return {
    scripts: Object.fromEntries(scripts),
    standIns,
    ...recordableOf(JSON.parse(compiler.readOutput(url)) as CompiledScript),
  };
}

function recordableOf(script: CompiledScript): Pick<LearnerCode, 'recordable'> {
  try {
    const { code, ...outline } = insertPathHooks(script, 'script');
    return { recordable: { code, outline } };
  } catch {
    // Deeply nested code can overflow the stack, and can still be played.
    return {};
  }
}

/** Returns the stubs, and the written functions that can only be replaced together with one. */
function chooseStandIns({ part, exports }: TaskManifest, stubs: readonly string[]): readonly string[] {
  const groups = (nodeFactoryOf(part).together ?? []).filter((group) => group.some((name) => stubs.includes(name)));
  return exports.filter((name) => stubs.includes(name) || groups.some((group) => group.includes(name)));
}
