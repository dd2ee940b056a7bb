import { transform } from 'esbuild';
import type { Task } from '../../../../grading/results/model.ts';
import { HARNESS_NAME } from '../../../../grading/runner/compile/harness-name.ts';
import { loadChangeRuns, loadCodeChanges } from '../../../../grading/workbook/load-code-changes.ts';
import { parOf, withoutDiff, type Puzzle } from '../../../../grading/workbook/puzzle.ts';
import { referencesIn } from '../../../../grading/workbook/solutions.ts';
import { isEqual } from '../../../../harness/kernel/plain.ts';
import { referencesFor } from '../../../../harness/suite/realm-code-host.ts';
import { playableTasks } from '../../../../protocols/index.ts';
import { loadPuzzles } from '../../../../teaching/authoring/puzzles.ts';
import {
  ENGINE_ASSET,
  ENGINE_GLOBAL,
  PLAY_INDEX_ASSET,
  puzzlesAsset,
  changeRunAsset,
  CODE_CHANGES_ASSET,
  type PlayIndex,
} from '../../site/play/play-data.ts';
import { bundleForSite } from './bundle-for-site.ts';
import { packAsset } from './pack-asset.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';

/** Builds the playable cluster's engine, its puzzles, the list of both, and the quiz's code changes. */
export async function playAssets(source: SiteSource): Promise<SiteFiles> {
  const tasks = source.tasks.filter(({ id }) => playableTasks().includes(id));
  const ids = tasks.map(({ id }) => id);
  const [engine, puzzles] = await Promise.all([
    bundleEngine(source, tasks),
    loadPuzzles(source.workbook, ids).then((loaded) => Promise.all(loaded.map(compilePuzzle))),
  ]);
  const index: PlayIndex = {
    tasks: ids,
    puzzles: puzzles.map((puzzle) => {
      const { task, name, wrong, goal, level, mistake } = puzzle;
      return {
        task,
        name,
        wrong,
        goal,
        par: parOf(puzzle),
        ...(level && { level }),
        ...(mistake !== undefined && { mistake }),
      };
    }),
  };
  const published = source.hasSolutions ? puzzles : puzzles.map(withoutDiff);
  const puzzleFiles = puzzles.map(({ task }): [string, Uint8Array] => [
    puzzlesAsset(task),
    packAsset(JSON.stringify(published.filter((puzzle) => puzzle.task === task))),
  ]);
  return {
    [ENGINE_ASSET]: packAsset(engine),
    ...Object.fromEntries(puzzleFiles),
    ...(await codeChangeAssets(source)),
    [PLAY_INDEX_ASSET]: JSON.stringify(index),
  };
}

/** Bundles the simulator with the references that the tasks need. The page appends the learner's code. */
async function bundleEngine(source: SiteSource, tasks: readonly Task[]): Promise<string> {
  const files = referencesIn(source.workbook);
  const references = [...new Set(tasks.flatMap(({ id, manifest }) => referencesFor(manifest.part, [id])))];
  const lines = [
    `export { start } from './grader/apps/web/site/play/site-engine.ts';`,
    ...references.map((id, i) => `import * as reference${i} from ${JSON.stringify(files.get(id))};`),
    `export const references = { ${references.map((id, i) => `${JSON.stringify(id)}: reference${i}`).join(', ')} };`,
  ];
  const bundled = await bundleForSite(source, {
    stdin: { contents: lines.join('\n'), resolveDir: source.root },
    format: 'iife',
    globalName: ENGINE_GLOBAL,
  });
  return Object.values(bundled).join('');
}

/** Turns a puzzle's module into a script. Its only import is the harness. */
async function compilePuzzle(puzzle: Puzzle): Promise<Puzzle> {
  const { code } = await transform(puzzle.code, {
    format: 'iife',
    globalName: '$exports',
    banner: `const require = () => ${HARNESS_NAME};`,
    minify: true,
    charset: 'utf8',
  });
  return { ...puzzle, code };
}

/** Builds the quiz's list of code changes, and a run for each change that breaks something. */
export async function codeChangeAssets({ root, workbook, tasks, hasSolutions }: SiteSource): Promise<SiteFiles> {
  const ids = tasks.map(({ id }) => id);
  const [published, recorded, runs] = await Promise.all([
    loadCodeChanges(workbook, ids),
    loadCodeChanges(root, ids),
    loadChangeRuns(root),
  ]);
  // A hand-out from another version may describe runs that this version doesn't have.
  const changes = published.filter(({ name, events }) =>
    recorded.some((one) => one.name === name && isEqual(one.events, events)),
  );
  const runFiles = changes
    .filter(({ name }) => name in runs)
    .map(({ name }): [string, string] => [changeRunAsset(name), JSON.stringify(runs[name])]);
  return {
    [CODE_CHANGES_ASSET]: packAsset(JSON.stringify(hasSolutions ? changes : changes.map(withoutDiff))),
    ...Object.fromEntries(runFiles),
  };
}
