import { join } from 'node:path';
import type { LoadProblem, Task } from '../../../../grading/results/model.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { renderTemplate } from '../../../../learning/report/html/page.ts';
import { policyHash, scriptData } from '../../../../learning/report/html/pictures.ts';
import type { Toolkit } from '../../../../grading/runner/toolkit.ts';
import { compilePlay } from './compile-play.ts';
import type { PlayOptions } from '../../../../learning/play/play-setup.ts';
import { bundleInline } from '../../../../learning/report/html/inline-bundle.ts';

/**
 * Renders the `grade play` page, in which the user schedules a cluster's events by hand. Returns a problem if the
 * learner's file can't be compiled.
 */
export async function renderPlay(
  root: string,
  task: Task,
  toolkit: Toolkit,
  options: PlayOptions = {},
): Promise<string | LoadProblem> {
  const scripts = await compilePlay(root, task, toolkit, options);
  if ('message' in scripts) return scripts;
  const { engine, page, introduction } = scripts;
  const view = {
    title: escapeText(task.manifest.title),
    who: escapeText(introduction),
    css: await bundleInline({ entryPoints: [join(root, 'grader/apps/web/play/play.css')] }),
    engine: scriptData(engine),
    page,
    hash: policyHash(page),
  };
  return renderTemplate(
    { template: 'play.html.hbs', partials: { style: 'report/report.css' }, helpers: {}, view },
    root,
  );
}
