import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import type { BuildOptions, Plugin } from 'esbuild';
import { FUZZ_TEST } from '../../results/fuzz-test.ts';
import type { Task } from '../../results/model.ts';
import { archivePlugin } from '../../workbook/archive.ts';
import { FUZZ_FILE } from '../../workbook/fuzz-targets.ts';
import { exportedNames } from './exported-names.ts';
import { suiteStem } from '../job.ts';
import type { Toolkit } from '../toolkit.ts';
import { NODE_TARGET } from '../../../base/node-version.js';

const SUITE_API_PLACEHOLDER = './verbs-of-the-suite.mjs';

/**
 * Writes two files for each suite of each task: the compiled suite (`.suite.mjs`), and the test API `#harness/suite`
 * bound to that task's submission (`.verbs.mjs`).
 */
export async function compileSuites(
  root: string,
  tasks: readonly Task[],
  folder: string,
  toolkit: Toolkit,
): Promise<void> {
  const names = await exportedNames(toolkit.suite);
  const compiled = new Map<string, Promise<string>>();
  const jobs = tasks.flatMap((task, submissionIndex) =>
    suitesOf(task).map(async (suite) => {
      const file = join(task.folder, 'hidden', `${suite}.test.ts`);
      const text = await (compiled.get(file) ??
        addToCache(
          compiled,
          file,
          compileSuite(root, suite === FUZZ_TEST.suite ? fuzzSuiteOf(task) : { entryPoints: [file] }),
        ));
      const stem = suiteStem(submissionIndex, suite);
      const path = join(folder, stem);
      await Promise.all([
        writeFile(
          `${path}.suite.mjs`,
          text.replaceAll(JSON.stringify(SUITE_API_PLACEHOLDER), JSON.stringify(`./${stem}.verbs.mjs`)),
        ),
        writeFile(`${path}.verbs.mjs`, boundApiSource(submissionIndex, suite, names, toolkit)),
      ]);
    }),
  );
  await Promise.all(jobs);
}

export function suitesOf(task: Task): readonly string[] {
  return [...new Set(task.manifest.tests.map(({ suite }) => suite))];
}

function addToCache<T>(cache: Map<string, T>, key: string, value: T): T {
  cache.set(key, value);
  return value;
}

type SuiteEntry = Pick<BuildOptions, 'entryPoints' | 'stdin'>;

function fuzzSuiteOf({ folder }: Task): SuiteEntry {
  const contents = [
    "import { fuzz, test } from '#harness/suite';",
    `import { targets } from ${JSON.stringify(join(folder, FUZZ_FILE))};`,
    `test(${JSON.stringify(FUZZ_TEST.name)}, () => fuzz(targets));`,
  ].join('\n');
  return { stdin: { contents, resolveDir: folder } };
}

/** Bundles a suite, leaving a placeholder for `#harness/suite` so that all submissions can share the output. */
async function compileSuite(root: string, entry: SuiteEntry): Promise<string> {
  const { outputFiles } = await build({
    ...entry,
    // The source map's paths are relative to this folder.
    absWorkingDir: root,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
    sourcemap: 'inline',
    write: false,
    logLevel: 'silent',
    plugins: [archivePlugin(root), externalSuiteApi],
  });
  return outputFiles[0]?.text ?? '';
}

const externalSuiteApi: Plugin = {
  name: 'verbs-apart',
  setup: (setup) => {
    setup.onResolve({ filter: /^#harness\/suite$/ }, () => ({
      path: SUITE_API_PLACEHOLDER,
      external: true,
    }));
  },
};

/** Generates the `#harness/suite` module for one submission. ES exports are static, so every name is listed. */
function boundApiSource(submissionIndex: number, suite: string, names: readonly string[], toolkit: Toolkit): string {
  const url = (file: string): string => JSON.stringify(pathToFileURL(file).href);
  return [
    `import * as harness from ${url(toolkit.suite)};`,
    `import { createBinding } from ${url(toolkit.binding)};`,
    `const bound = harness.bindSuite(createBinding(${submissionIndex}, ${JSON.stringify(suite)}));`,
    `export const { ${names.join(', ')} } = { ...harness, ...bound };`,
    '',
  ].join('\n');
}
