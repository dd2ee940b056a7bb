import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import { distinctiveNames, withoutNamesInCode } from '../../../../teaching/handout/withheld-names.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { suitesOf } from '../../../../grading/runner/compile/compile-suites.ts';
import { exportedNames } from '../../../../grading/runner/compile/exported-names.ts';
import {
  COMPILER_WASM,
  COMPILER_WORKER,
  HARNESS_URL,
  SHARED_MODULES,
  SUITE_API,
  SUITE_WORKER,
  suitesAsset,
  type SharedModules,
} from '../../site/grading/asset-names.ts';
import { referencesIn } from '../../../../grading/workbook/solutions.ts';
import { bundleForSite } from './bundle-for-site.ts';
import { packAsset } from './pack-asset.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';

/** Builds the workers that compile and grade, and the compiled suites and reference solutions. */
export async function gradingAssets(source: SiteSource): Promise<SiteFiles> {
  const { root, workbook, tasks } = source;
  const [workers, wasm, harnessNames, references, suites] = await Promise.all([
    bundleForSite(source, {
      entryPoints: [SUITE_WORKER, COMPILER_WORKER].map(
        (name) => `grader/apps/web/site/grading/${name.replace(/js$/, 'ts')}`,
      ),
      alias: { esbuild: 'esbuild-wasm' },
    }),
    readFile(createRequire(join(root, 'package.json')).resolve('esbuild-wasm/esbuild.wasm')),
    exportedNames(join(root, 'grader/api/harness.ts')),
    compileModules(source, Object.fromEntries(referencesIn(workbook))),
    Promise.all(tasks.map(async (task) => [suitesAsset(task.id), await compileSuites(source, task)] as const)),
  ]);
  return {
    ...workers,
    [COMPILER_WASM]: wasm,
    [SHARED_MODULES]: packAsset(JSON.stringify({ harnessNames, references } satisfies SharedModules)),
    ...Object.fromEntries(suites),
  };
}

async function compileSuites(source: SiteSource, task: Task): Promise<string> {
  const files = suitesOf(task).map((suite) => [suite, join(task.folder, 'hidden', `${suite}.test.ts`)] as const);
  return JSON.stringify(await compileModules(source, Object.fromEntries(files)));
}

/** Bundles each file separately. Returns the code under the same keys. */
async function compileModules(
  source: SiteSource,
  files: Readonly<Record<string, string>>,
): Promise<Readonly<Record<string, string>>> {
  const withheldNames = distinctiveNames(source.withheldNames);
  const compiled = await bundleForSite(source, { entryPoints: { ...files }, plugins: [externalHarness] });
  return Object.fromEntries(
    Object.keys(files).map((name) => [name, withoutNamesInCode(compiled[`${name}.js`] ?? '', withheldNames)]),
  );
}

/** The suite worker resolves these imports. */
const externalHarness: Plugin = {
  name: 'external-harness',
  setup: (setup) => {
    setup.onResolve({ filter: /^#harness(\/suite)?$/ }, ({ path }) => ({
      path: path === '#harness' ? HARNESS_URL : SUITE_API,
      external: true,
    }));
  },
};
