import { isWholeNodeTask } from '../../../harness/protocol/registry.ts';
import type { LearnerScripts } from '../../../play/play-setup.ts';
import type { LoadProblem, Task } from '../../../results/model.ts';
import { html } from '../../viewer/elements.ts';
import { backToTask, button, notice, progressNote, type AppPage } from '../study/app-page.ts';

/**
 * Compiles the learner's files, and asks before returning any that were not graded in this browser. Returns null
 * after showing why they can't be compiled.
 */
export async function loadLearnerScripts(page: AppPage, task: Task): Promise<LearnerScripts | null> {
  const { app, book, workspace } = page;
  const sources = workspace.sources();
  const source = sources[task.id];
  if (source === undefined) return {};
  app.replaceChildren(progressNote('Compiling your code…'));
  // Imported on demand because it loads the compiler.
  const { compileForPlay, hasStubs, isStarter } = await import('../grading/compile-for-play.ts');
  // A whole node is playable from its first step.
  if (await (isWholeNodeTask(task.id) ? isStarter : hasStubs)(source)) return {};
  const scripts = await compileForPlay(book, task, sources);
  if ('message' in scripts) {
    app.replaceChildren(problemNotice(task, scripts as LoadProblem));
    return null;
  }
  const ungraded: string[] = [];
  for (const { id, manifest } of [task, ...(task.own ?? [])])
    if (id in scripts && (await workspace.lastGrading(id))?.source !== sources[id]) ungraded.push(manifest.file);
  if (ungraded.length > 0) await askToRun(app, task, ungraded);
  return scripts;
}

function problemNotice(task: Task, { message, frame }: LoadProblem): HTMLElement {
  const details = [
    html('p', { class: 'text' }, message),
    ...(frame === undefined ? [] : [html('pre', { class: 'frame', tabindex: 0 }, frame)]),
  ];
  return notice(
    'Your code can’t be compiled, so the cluster can’t start. Fix it in the editor.',
    [backToTask(task)],
    details,
  );
}

/** The files may have been imported, and opening a link must not run such code. */
function askToRun(app: HTMLElement, task: Task, files: readonly string[]): Promise<void> {
  return new Promise((resolve) => {
    const run = button('Run this code', () => resolve(), 'primary');
    const message = `You haven’t graded this version of ${files.join(', ')} in this browser. If you imported it from someone else, read it before you run it.`;
    app.replaceChildren(notice(message, [run, backToTask(task)]));
    run.focus();
  });
}
