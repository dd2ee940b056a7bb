import { readFile } from 'node:fs/promises';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { build, transform, type Plugin } from 'esbuild';
import type { Schedule } from '../harness/cluster/schedule.ts';
import type { NodeId } from '../harness/node/node.ts';
import { namesByHand, openingOf } from '../harness/protocol/by-hand.ts';
import { referencesFor } from '../harness/suite/realm-holder.ts';
import type { PlayableRun } from '../harness/suite/outcome.ts';
import type { Stage } from '../harness/protocol/stage.ts';
import type { LoadProblem, Task } from '../results/model.ts';
import { escapeText } from '../support/escape.ts';
import { referencesIn } from '../workbook/reference-in.ts';
import { compileOwn } from '../runner/compile/compile-own.ts';
import { HARNESS_NAME, type CompiledScript } from '../runner/compile/compile-script.ts';
import { compileSubmission } from '../runner/compile/compile-submission.ts';
import { exportedNames } from '../runner/compile/exported-names.ts';
import { hasStubs, readSource } from '../runner/read-source.ts';
import type { Toolkit } from '../runner/toolkit.ts';
import { newWorkFolder } from '../runner/work-folder.ts';
import { sealedFiles } from '../workbook/sealed-files.ts';
import { shownPuzzle, type Puzzle, type ShownPuzzle } from '../workbook/puzzle.ts';

/** What the engine is told about the learner's code. */
export interface EngineSetup {
  readonly task: string;
  readonly part: string;
  readonly exports: readonly string[];
}

/** Servers to be played with. */
export interface Place {
  /** What follows # in the address; empty for the page's own. */
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** Every run begins so. */
  readonly opening: Schedule;
  /** Where it isn't the protocol's usual. */
  readonly stage?: Stage;
  /** A run to begin with, up to its last step but one. */
  readonly failed?: Pick<FailedRun, 'schedule' | 'summary'>;
}

/** What the page is told about the run. */
export interface PlaySetup {
  readonly task: string;
  /** The first is where a page without more in its address begins. */
  readonly places: readonly [Place, ...Place[]];
  /** The learner's code plays, and the reference can be asked what it would do. */
  readonly isYours: boolean;
  readonly puzzle?: ShownPuzzle;
}

/** A run that failed, and the name of its place. */
export interface FailedRun extends PlayableRun {
  readonly name: string;
  /** What went wrong. */
  readonly summary: string;
}

/** What is played, where it isn't the learner's cluster on the usual stage and from its start. */
export interface PlayedFrom {
  readonly puzzle?: Puzzle;
  readonly stage?: Stage;
  readonly failed?: readonly FailedRun[];
}

export interface PlayScripts {
  /** The learner's code, and the engine that runs it beside the page. */
  readonly engine: string;
  /** What is seen and clicked. */
  readonly page: string;
  /** Who plays: the learner, in a capstone with earlier parts that are the learner's too, or the reference for a file that isn't written yet. */
  readonly player: 'yours' | 'all yours' | 'reference';
}

export async function compilePlay(
  root: string,
  task: Task,
  toolkit: Toolkit,
  from: PlayedFrom = {},
): Promise<PlayScripts | LoadProblem> {
  const { puzzle } = from;
  const isReference = await hasStubs(await readSource(task.submission, task.submission));
  const yours = isReference ? {} : await compileYours(root, task, toolkit);
  if ('message' in yours) return yours as LoadProblem;
  const { id, manifest } = task;
  const isYours = !isReference && !puzzle;
  const engine = await engineScript(root, referencesFor(manifest.part, puzzle ? [] : [id]), {
    task: id,
    part: manifest.part,
    exports: manifest.exports,
  });
  const page = await pageScript(root, {
    task: id,
    places: placesOf(manifest.part, from),
    isYours,
    ...(puzzle && { puzzle: shownPuzzle(puzzle) }),
  });
  const player = isReference ? 'reference' : Object.keys(yours).length > 1 ? 'all yours' : 'yours';
  // The learner's code stands first and as it was written, so that a debugger shows it.
  return { engine: `${await yoursScript(yours)}${engine}`, page, player };
}

function placesOf(part: string, { puzzle, stage, failed = [] }: PlayedFrom): PlaySetup['places'] {
  const [first, ...others] = failed.map(({ name, stage: at, schedule, summary }): Place => ({
    name,
    nodes: namesByHand(part, at),
    opening: startsOf(schedule),
    stage: at,
    failed: { schedule, summary: escapeText(summary) },
  }));
  if (first) return [first, ...others];
  if (puzzle)
    return [
      {
        name: '',
        nodes: namesByHand(part),
        opening: puzzle.schedule.slice(0, puzzle.opening),
        stage: { checkers: [puzzle.breaks] },
      },
    ];
  return [{ name: '', nodes: namesByHand(part, stage), opening: openingOf(part, stage), ...(stage && { stage }) }];
}

function startsOf(schedule: Schedule): Schedule {
  const first = schedule.findIndex(({ choice }) => choice.do !== 'start');
  return schedule.slice(0, first);
}

/** The learner's files by task, each a script that leaves its exports in a name: a page can import nothing, just as an isolated process. */
async function compileYours(
  root: string,
  task: Task,
  toolkit: Toolkit,
): Promise<Readonly<Record<string, string>> | LoadProblem> {
  const folder = newWorkFolder();
  try {
    const target = {
      root,
      form: 'script',
      harness: { file: toolkit.harness, names: await exportedNames(toolkit.harness) },
    } as const;
    const read = async (one: Task): Promise<Task> => ({
      ...one,
      handedIn: { source: await readSource(one.submission, one.submission), ignored: [] },
    });
    const outfile = join(folder, 'yours.json');
    const { problem } = await compileSubmission({ ...target, task: await read(task), outfile });
    if (problem) return problem;
    const { own } = await compileOwn(
      { ...task, own: await Promise.all((task.own ?? []).map(read)) },
      join(folder, 'own'),
      target,
    );
    const files = [
      [task.id, outfile] as const,
      ...Object.entries(own).map(([id, { url }]) => [id, new URL(url)] as const),
    ];
    return Object.fromEntries(
      await Promise.all(
        files.map(
          async ([id, file]) => [id, (JSON.parse(await readFile(file, 'utf8')) as CompiledScript).code] as const,
        ),
      ),
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function yoursScript(codes: Readonly<Record<string, string>>): Promise<string> {
  const loaders = Object.entries(codes).map(
    ([id, code]) => `${JSON.stringify(id)}: (${HARNESS_NAME}) => {\n${code}\nreturn $exports;\n},\n`,
  );
  return (await transform(`var yours = {\n${loaders.join('')}};`, { charset: 'utf8', legalComments: 'none' })).code;
}

/** Engine, protocol and references, minified: nobody reads a solution by accident. */
function engineScript(root: string, references: readonly string[], setup: EngineSetup): Promise<string> {
  const files = referencesIn(root);
  return bundled(root, [
    // Before all else: the engine looks for these as it is loaded.
    `import ${at(root, 'node-globals.ts')};`,
    `import { start } from ${at(root, 'engine.ts')};`,
    ...references.map((id, i) => `import * as reference${i} from ${JSON.stringify(files.get(id))};`),
    `start(${JSON.stringify(setup)}, yours, { ${references.map((id, i) => `${JSON.stringify(id)}: reference${i}`).join(', ')} });`,
  ]);
}

function pageScript(root: string, setup: PlaySetup): Promise<string> {
  return bundled(root, [`import { start } from ${at(root, 'main.ts')};`, `start(${JSON.stringify(setup)});`]);
}

function at(root: string, file: string): string {
  return JSON.stringify(join(root, 'grader/web/play', file));
}

async function bundled(root: string, lines: readonly string[]): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents: lines.join('\n'), resolveDir: root, loader: 'js' },
    bundle: true,
    write: false,
    format: 'iife',
    target: 'es2022',
    minify: true,
    charset: 'utf8',
    legalComments: 'none',
    logLevel: 'silent',
    plugins: [standIns(root), sealedFiles(root)],
  });
  return outputFiles[0]?.text.trim() ?? '';
}

/** What only Node.js has, and what only the workbook's own package knows. */
function standIns(root: string): Plugin {
  const places: Readonly<Record<string, string>> = {
    'node:crypto': 'grader/web/play/node-crypto.ts',
    '#harness': 'grader/api/harness.ts',
  };
  return {
    name: 'stand-ins',
    setup: (setup) => {
      setup.onResolve({ filter: /^(node:crypto|#harness)$/ }, ({ path }) => ({ path: join(root, places[path] ?? '') }));
    },
  };
}
