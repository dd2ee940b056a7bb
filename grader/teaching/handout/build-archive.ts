import { realpathSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join, relative } from 'node:path';
import { build, type Plugin } from 'esbuild';
import type { LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import type { MutantOutcomes } from '../../grading/results/mutant-outcome.ts';
import type { Task } from '../../grading/results/model.ts';
import { designsIn, designText, referencesIn } from '../../grading/workbook/solutions.ts';
import { FUZZ_FILE } from '../../grading/workbook/fuzz-targets.ts';
import { globWorkbook, archiveKey, type WorkbookArchive } from '../../grading/workbook/archive.ts';
import { loadCodeChanges } from '../../grading/workbook/load-code-changes.ts';
import { loadMutantOutcomes } from '../../grading/workbook/mutant-outcomes.ts';
import { withoutDiff } from '../../grading/workbook/puzzle.ts';
import { loadPuzzles } from '../authoring/puzzles.ts';
import { loadStarter } from '../authoring/starter-of.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { checkpointSources } from '../authoring/checkpoints/checkpoint-sources.ts';
import { createOutcomeFilter, distinctiveNames, withoutNamesInCode } from './withheld-names.ts';
import { NODE_TARGET } from '../../base/node-version.js';

interface ArchiveOptions {
  readonly solutions: boolean;
  readonly walkthroughs?: boolean;
  readonly publicOnly: boolean;
  /** The names of tests that the archive must not contain. */
  readonly withheldNames?: ReadonlySet<string>;
  /** They replace the workbook's mistakes with the same ids. */
  readonly adaptedMistakes?: readonly LoadedMistake[];
}

/**
 * Builds the archive that ships in the learners' edition. It holds the files that the grader needs but learners
 * shouldn't browse: reference solutions, hidden tests, the catalogue of mistakes, starter files, puzzles and the quiz's
 * code changes. With `solutions`, it also holds the readable source of each correct solution (`designs`), shown after a
 * task is solved.
 */
export async function buildArchive(
  root: string,
  tasks: readonly Task[],
  { solutions, walkthroughs = true, publicOnly, withheldNames = new Set(), adaptedMistakes = [] }: ArchiveOptions,
): Promise<WorkbookArchive> {
  const suites = tasks.flatMap(({ id, manifest }) =>
    manifest.tests.map(({ suite }) => `${taskFolder(id)}/hidden/${suite}.test.ts`),
  );
  // Fuzz targets would reveal what the withheld suites check.
  const targets = publicOnly ? [] : tasks.flatMap(({ id }) => globWorkbook(root, `${taskFolder(id)}/${FUZZ_FILE}`));
  const mistakes = [...tasks.map(({ id }) => `${taskFolder(id)}/mistakes`), 'tasks/shared-mistakes'].flatMap((folder) =>
    globWorkbook(root, `${folder}/*.ts`),
  );
  // Any reference can be part of a simulated node, also that of a task which is left out.
  const references = [...referencesIn(root).values()].map((file) => archiveKey(root, file));
  const starters = tasks.map(
    async (task) =>
      [archiveKey(root, join(task.folder, task.manifest.file)), (await loadStarter(root, task)) ?? ''] as const,
  );
  const designs = solutions ? tasks.flatMap(({ id }) => [...(designsIn(root, id)?.values() ?? [])]) : [];
  const ids = tasks.map(({ id }) => id);
  const [puzzles, codeChanges] = await Promise.all([loadPuzzles(root, ids), loadCodeChanges(root, ids)]);
  const checkpointsOf = async (task: Task): Promise<readonly [string, readonly string[]]> => [
    task.id,
    await checkpointSources(root, task),
  ];
  const withoutWithheld = createOutcomeFilter(withheldNames);
  const outcomesOf = (task: string): MutantOutcomes => {
    const adapted = adaptedMistakes
      .filter((one) => one.task === task)
      .map(({ id, outcomes = [] }) => [id, outcomes] as const);
    const all = [...Object.entries(loadMutantOutcomes(root, task)), ...adapted];
    return Object.fromEntries(all.map(([id, outcomes]) => [id, outcomes.map(withoutWithheld)]));
  };
  return {
    ...(solutions && walkthroughs && { checkpoints: Object.fromEntries(await Promise.all(tasks.map(checkpointsOf))) }),
    designs: Object.fromEntries(designs.map((file) => [archiveKey(root, file), designText(root, file) ?? ''])),
    code: {
      ...(await minifyFiles(
        root,
        [...new Set([...references, ...suites, ...targets])],
        distinctiveNames(withheldNames),
      )),
      ...(await minifyFiles(root, mistakes, withheldNames, [markAsAdded(root, adaptedMistakes)])),
    },
    starters: Object.fromEntries(await Promise.all(starters)),
    mutantOutcomes: Object.fromEntries(ids.map((id) => [id, outcomesOf(id)])),
    puzzles: solutions ? puzzles : puzzles.map(withoutDiff),
    codeChanges: solutions ? codeChanges : codeChanges.map(withoutDiff),
  };
}

/** Sets `added` in the mistakes' modules. Each imports itself, because its own name for the export is unknown. */
function markAsAdded(root: string, mistakes: readonly LoadedMistake[]): Plugin {
  const paths = new Set(mistakes.map(({ file }) => realpathSync(join(root, file))));
  return {
    name: 'mark-as-added',
    setup: (setup) =>
      setup.onLoad({ filter: /[/\\]mistakes[/\\]/ }, async ({ path }) => {
        if (!paths.has(path)) return undefined;
        const self = `import { mistake as $mistake } from ${JSON.stringify(`./${basename(path)}`)};`;
        return { contents: `${await readFile(path, 'utf8')}\n${self}\n$mistake.added = true;`, loader: 'ts' };
      }),
  };
}

/** Bundles each file as a separate module, stripping comments and mangling unexported names. */
async function minifyFiles(
  root: string,
  files: readonly string[],
  withheldNames: ReadonlySet<string>,
  plugins: Plugin[] = [],
): Promise<Readonly<Record<string, string>>> {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: [...files],
    outbase: root,
    outdir: root,
    outExtension: { '.js': '.ts' },
    write: false,
    bundle: true,
    minify: true,
    legalComments: 'none',
    charset: 'utf8',
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
    logLevel: 'silent',
    external: ['#harness', '#harness/suite'],
    plugins,
  });
  return Object.fromEntries(
    outputFiles.map(({ path, text }) => [
      relative(root, path).replaceAll('\\', '/'),
      withoutNamesInCode(text, withheldNames),
    ]),
  );
}
