import { join } from 'node:path';
import { transform } from 'esbuild';
import { BROWSER_TARGET } from '../../../../base/browser-build-options.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { packedSources } from '../../../../bin/packed-sources.js';
import type { LoadProblem, Task } from '../../../../grading/results/model.ts';
import type { Toolkit } from '../../../../grading/runner/toolkit.ts';
import { archivePlugin } from '../../../../grading/workbook/archive.ts';
import { referencesIn } from '../../../../grading/workbook/solutions.ts';
import { referencesFor } from '../../../../harness/suite/realm-code-host.ts';
import { compileLearnerFiles } from '../../../../learning/play/compile-learner-files.ts';
import {
  describeCode,
  learnerModulesSource,
  engineSetupOf,
  playSetupOf,
  type PlayOptions,
  type LearnerCode,
  type EngineSetup,
  type PlaySetup,
} from '../../../../learning/play/play-setup.ts';
import { bundleInline } from '../../../../learning/report/html/inline-bundle.ts';
import { renderTemplate } from '../../../../learning/report/html/page.ts';
import { policyHash, scriptData } from '../../../../learning/report/html/pictures.ts';
import { browserAliases } from '../browser-aliases.ts';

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

export interface PlayScripts {
  /** The web worker's script: the learner's code and the simulator. */
  readonly engine: string;
  /** The user interface's script. */
  readonly page: string;
  /** Says which code the cluster runs. */
  readonly introduction: string;
}

/** Builds the scripts of the `grade play` page, in which the user schedules a cluster's events by hand. */
export async function compilePlay(
  root: string,
  task: Task,
  toolkit: Toolkit,
  options: PlayOptions = {},
): Promise<PlayScripts | LoadProblem> {
  const { puzzle } = options;
  const learnerCode = await compileLearnerFiles(root, task, toolkit);
  if ('message' in learnerCode) return learnerCode;
  const references = referencesFor(task.manifest.part, puzzle ? [] : [task.id]);
  const engine = await engineScript(root, references, engineSetupOf(task, learnerCode));
  const page = await pageScript(root, playSetupOf(task, learnerCode, options));
  const introduction = describeCode(task, learnerCode, options);
  // The learner's code comes first and is not minified, so that it is readable in a debugger.
  return { engine: `${await learnerScript(learnerCode)}${engine}`, page, introduction };
}

async function learnerScript(code: LearnerCode): Promise<string> {
  const source = `var yours = ${learnerModulesSource(code)};`;
  // The target turns `using` into calls, so that a browser without it can name the missing feature.
  return (await transform(source, { target: BROWSER_TARGET, charset: 'utf8', legalComments: 'none' })).code;
}

/** Bundles the simulator, protocols and references. Minified so that learners don't read a solution by accident. */
function engineScript(root: string, references: readonly string[], setup: EngineSetup): Promise<string> {
  const files = referencesIn(root);
  return bundleForBrowser(root, [
    // Must come first: the engine uses these globals while it loads.
    `import ${browserSourceLiteral(root, 'shims/node-globals.ts')};`,
    `import { start } from ${browserSourceLiteral(root, 'play/task-engine.ts')};`,
    ...references.map((id, i) => `import * as reference${i} from ${JSON.stringify(files.get(id))};`),
    `start(${JSON.stringify(setup)}, yours, { ${references.map((id, i) => `${JSON.stringify(id)}: reference${i}`).join(', ')} });`,
  ]);
}

function pageScript(root: string, setup: PlaySetup): Promise<string> {
  return bundleForBrowser(root, [
    `import ${browserSourceLiteral(root, 'play/refuse-old-browser.ts')};`,
    `import { start } from ${browserSourceLiteral(root, 'play/standalone.tsx')};`,
    `start(${JSON.stringify(setup)});`,
  ]);
}

/** Returns the path of a browser source file as a string literal, for use in a generated import. */
function browserSourceLiteral(root: string, file: string): string {
  return JSON.stringify(join(root, 'grader/apps/web', file));
}

function bundleForBrowser(root: string, lines: readonly string[]): Promise<string> {
  return bundleInline({
    stdin: { contents: lines.join('\n'), resolveDir: root, loader: 'js' },
    legalComments: 'none',
    plugins: [browserAliases(root), archivePlugin(root), packedSources],
  });
}
