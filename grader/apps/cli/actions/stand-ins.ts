import type { Task } from '../../../grading/results/model.ts';
import { hasStubs, readSource } from '../../../grading/runner/source/read-source.ts';
import { formatList } from '../../../base/text/format-list.ts';
import type { CommandContext } from '../command-context.ts';

/**
 * Returns the functions that the reference supplies when the task's file is played, and names them in a note. Returns
 * null if the reference plays alone.
 */
export async function resolveStandIns(
  { root, toolkit, terminal }: CommandContext,
  task: Task,
): Promise<readonly string[] | null> {
  if (!(await hasStubs(await readSource(task.submission, task.submission)))) return [];
  // Imported on demand because it loads the compiler.
  const { compileLearnerFiles } = await import('../../../learning/play/compile-learner-files.ts');
  const code = await compileLearnerFiles(root, task, toolkit);
  // The run itself reports a file that doesn't compile.
  if ('message' in code) return [];
  if (!(task.id in code.scripts)) return null;
  if (code.standIns.length > 0)
    terminal.note(
      `${task.manifest.file} is partly written, so the reference stands in for ${formatList(code.standIns)}. A stand-in calls the reference's helper functions, not yours.`,
    );
  return code.standIns;
}
