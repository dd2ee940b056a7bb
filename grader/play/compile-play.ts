import { readFile } from 'node:fs/promises';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { build, transform } from 'esbuild';
import type { Schedule } from '../harness/cluster/schedule.ts';
import type { NodeId } from '../harness/node/node.ts';
import { manualRunNodeIds, initialSchedule } from '../harness/protocol/manual-run.ts';
import { referencesFor } from '../harness/suite/realm-code-host.ts';
import type { PlayableRun } from '../harness/suite/outcome.ts';
import type { RunSetup } from '../harness/protocol/stage.ts';
import type { LoadProblem, Task } from '../results/model.ts';
import { escapeText } from '../support/escape.ts';
import { referencesIn } from '../workbook/reference-in.ts';
import { HARNESS_NAME, type CompiledScript } from '../runner/compile/compile-script.ts';
import { compileSubmission } from '../runner/compile/compile-submission.ts';
import { exportedNames } from '../runner/compile/exported-names.ts';
import { fileCompiler } from '../runner/compile/file-compiler.ts';
import { prepareEarlierParts } from '../runner/prepare-job.ts';
import { hasStubs, readSource } from '../runner/read-source.ts';
import type { Toolkit } from '../runner/toolkit.ts';
import { newWorkFolder } from '../runner/work-folder.ts';
import { archivePlugin } from '../workbook/archive.ts';
import { toPuzzleView, type Puzzle, type PuzzleView } from '../workbook/puzzle.ts';
import { browserAliases } from './browser-aliases.ts';

/**
 * Describes the task to the engine, the web worker that runs the cluster. `part` names the node module that the task
 * implements.
 */
export interface EngineSetup {
  readonly task: string;
  readonly part: string;
  readonly exports: readonly string[];
}

/** A cluster configuration from which the user can start playing. */
export interface StartingPoint {
  /** The URL fragment that selects it; empty for the default. */
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** The user can't undo these steps. */
  readonly initialSteps: Schedule;
  /** The cluster's settings, if they differ from the protocol's defaults. */
  readonly stage?: RunSetup;
  /** A failed run to load, paused before its last step. */
  readonly failed?: Pick<FailedRun, 'schedule' | 'summary'>;
}

/** The configuration embedded in the page's script. */
export interface PlaySetup {
  readonly task: string;
  /** The first is used if the URL has no fragment. */
  readonly startingPoints: readonly [StartingPoint, ...StartingPoint[]];
  /** Enables the comparison with the reference solution. */
  readonly runsLearnerCode: boolean;
  readonly puzzle?: PuzzleView;
}

/** A replayable failure. `name` is the URL fragment that opens it. */
export interface FailedRun extends PlayableRun {
  readonly name: string;
  /** The failure message. */
  readonly summary: string;
}

/** Alternatives to the default, which is a fresh cluster running the learner's code. */
export interface PlayOptions {
  readonly puzzle?: Puzzle;
  readonly stage?: RunSetup;
  readonly failed?: readonly FailedRun[];
}

export interface PlayScripts {
  /** The web worker's script: the learner's code and the simulator. */
  readonly engine: string;
  /** The user interface's script. */
  readonly page: string;
  /**
   * Which code runs: the learner's file, that file plus their solutions to earlier tasks (if the task combines them),
   * or the reference solution if the file still has stubs.
   */
  readonly player: 'yours' | 'all yours' | 'reference';
}

/** Builds the scripts of the `grade play` page, in which the user schedules a cluster's events by hand. */
export async function compilePlay(
  root: string,
  task: Task,
  toolkit: Toolkit,
  options: PlayOptions = {},
): Promise<PlayScripts | LoadProblem> {
  const { puzzle } = options;
  const isReference = await hasStubs(await readSource(task.submission, task.submission));
  const learnerCode = isReference ? {} : await compileLearnerFiles(root, task, toolkit);
  if ('message' in learnerCode) return learnerCode as LoadProblem;
  const { id, manifest } = task;
  const runsLearnerCode = !isReference && !puzzle;
  const engine = await engineScript(root, referencesFor(manifest.part, puzzle ? [] : [id]), {
    task: id,
    part: manifest.part,
    exports: manifest.exports,
  });
  const page = await pageScript(root, {
    task: id,
    startingPoints: startingPointsOf(manifest.part, options),
    runsLearnerCode,
    ...(puzzle && { puzzle: toPuzzleView(puzzle) }),
  });
  const player = isReference ? 'reference' : Object.keys(learnerCode).length > 1 ? 'all yours' : 'yours';
  // The learner's code comes first and is not minified, so that it is readable in a debugger.
  return { engine: `${await learnerScript(learnerCode)}${engine}`, page, player };
}

function startingPointsOf(part: string, { puzzle, stage, failed = [] }: PlayOptions): PlaySetup['startingPoints'] {
  const [first, ...others] = failed.map(({ name, stage: runStage, schedule, summary }): StartingPoint => ({
    name,
    nodes: manualRunNodeIds(part, runStage),
    initialSteps: leadingStartSteps(schedule),
    stage: runStage,
    failed: { schedule, summary: escapeText(summary) },
  }));
  if (first) return [first, ...others];
  if (puzzle)
    return [
      {
        name: '',
        nodes: manualRunNodeIds(part),
        initialSteps: puzzle.schedule.slice(0, puzzle.opening),
        stage: { checkers: [puzzle.breaks] },
      },
    ];
  return [
    {
      name: '',
      nodes: manualRunNodeIds(part, stage),
      initialSteps: initialSchedule(part, stage),
      ...(stage && { stage }),
    },
  ];
}

function leadingStartSteps(schedule: Schedule): Schedule {
  const first = schedule.findIndex(({ choice }) => choice.do !== 'start');
  return schedule.slice(0, first);
}

/**
 * Compiles the learner's files for this task and the earlier tasks that it uses (`task.own`), keyed by task id. They
 * become scripts, because the page can't import modules.
 */
async function compileLearnerFiles(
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
    const withSource = async (one: Task): Promise<Task> => ({
      ...one,
      handedIn: { source: await readSource(one.submission, one.submission), ignored: [] },
    });
    const outfile = join(folder, 'yours.json');
    const { problem } = await compileSubmission({ ...target, task: await withSource(task), outfile });
    if (problem) return problem;
    const { own } = await prepareEarlierParts(
      { ...task, own: await Promise.all((task.own ?? []).map(withSource)) },
      fileCompiler(folder, target),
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

async function learnerScript(codes: Readonly<Record<string, string>>): Promise<string> {
  const loaders = Object.entries(codes).map(
    ([id, code]) => `${JSON.stringify(id)}: (${HARNESS_NAME}) => {\n${code}\nreturn $exports;\n},\n`,
  );
  return (await transform(`var yours = {\n${loaders.join('')}};`, { charset: 'utf8', legalComments: 'none' })).code;
}

/** Bundles the simulator, protocols and references. Minified so that learners don't read a solution by accident. */
function engineScript(root: string, references: readonly string[], setup: EngineSetup): Promise<string> {
  const files = referencesIn(root);
  return bundleForBrowser(root, [
    // Must come first: the engine uses these globals while it loads.
    `import ${browserSourceLiteral(root, 'shims/node-globals.ts')};`,
    `import { start } from ${browserSourceLiteral(root, 'play/engine.ts')};`,
    ...references.map((id, i) => `import * as reference${i} from ${JSON.stringify(files.get(id))};`),
    `start(${JSON.stringify(setup)}, yours, { ${references.map((id, i) => `${JSON.stringify(id)}: reference${i}`).join(', ')} });`,
  ]);
}

function pageScript(root: string, setup: PlaySetup): Promise<string> {
  return bundleForBrowser(root, [
    `import { start } from ${browserSourceLiteral(root, 'play/main.ts')};`,
    `start(${JSON.stringify(setup)});`,
  ]);
}

/** Returns the path of a browser source file as a string literal, for use in a generated import. */
function browserSourceLiteral(root: string, file: string): string {
  return JSON.stringify(join(root, 'grader/web', file));
}

async function bundleForBrowser(root: string, lines: readonly string[]): Promise<string> {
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
    plugins: [browserAliases(root), archivePlugin(root)],
  });
  return outputFiles[0]?.text.trim() ?? '';
}
