import type { LearnerCode } from '../../../../learning/play/play-setup.ts';
import type { LoadProblem, Task } from '../../../../grading/results/model.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { backToTask, button, notice, progressNote, type AppPage } from '../study/app-page.ts';
import { compileLearnerCode } from './learner-scripts.ts';

/**
 * Compiles the learner's files, and asks before returning any that were not graded in this browser. Returns null
 * after showing why they can't be compiled.
 */
export async function loadLearnerCode(page: AppPage, task: Task): Promise<LearnerCode | null> {
  const { app, book, workspace } = page;
  const sources = workspace.sources();
  app.replaceChildren(progressNote(TEXT.compilingCode));
  const code = await compileLearnerCode(book, task, sources);
  if ('message' in code) {
    app.replaceChildren(problemNotice(task, code));
    return null;
  }
  const ungraded: string[] = [];
  for (const { id, manifest } of [task, ...(task.own ?? [])])
    if (id in code.scripts && (await workspace.lastGrading(id))?.source !== sources[id]) ungraded.push(manifest.file);
  if (ungraded.length > 0) await askToRun(app, task, ungraded);
  return code;
}

function problemNotice(task: Task, { message, frame }: LoadProblem): HTMLElement {
  const details = [
    html('p', { class: 'text' }, message),
    ...(frame === undefined ? [] : [html('pre', { class: 'frame', tabindex: 0 }, frame)]),
  ];
  return notice(
    "Your code can't be compiled, so the cluster can't start. Fix it in the editor.",
    [backToTask(task)],
    details,
  );
}

/** The files may have been imported, and opening a link must not run such code. */
function askToRun(app: HTMLElement, task: Task, files: readonly string[]): Promise<void> {
  return new Promise((resolve) => {
    const run = button('Run this code', () => resolve(), 'primary');
    const message = `You haven't graded this version of ${files.join(', ')} in this browser. If you imported it from someone else, read it before you run it.`;
    app.replaceChildren(notice(message, [run, backToTask(task)]));
    run.focus();
  });
}
