import { isComparableWithReference, isWholeNodeTask, nodeFactoryOf } from '../../harness/protocol/registry.ts';
import type { Schedule } from '../../harness/cluster/schedule.ts';
import type { SourceOutline } from '../../explain/recorder/statements.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { manualRunNodeIds, manualRunNodes, initialSchedule } from '../../harness/protocol/manual-run.ts';
import type { RunSetup } from '../../harness/protocol/run-setup.ts';
import type { PlayableRun } from '../../harness/suite/failure-facts.ts';
import type { Task, TaskManifest } from '../../grading/results/model.ts';
import { HARNESS_NAME } from '../../grading/runner/compile/harness-name.ts';
import { escapeText } from '../../base/text/escape.ts';
import { formatList } from '../../base/text/grammar.ts';
import { toPuzzleView, type LearnerPuzzle, type PuzzleView } from '../../grading/workbook/puzzle.ts';

/**
 * Describes the task to the engine, the web worker that runs the cluster. `part` names the node module that the task
 * implements.
 */
export interface EngineSetup {
  readonly task: string;
  readonly part: string;
  readonly exports: readonly string[];
  /** The functions that the reference supplies in a partly written file. */
  readonly standIns?: readonly string[];
  /** Describes the code of `RECORDABLE_MODULE`. */
  readonly outline?: SourceOutline;
}

/** The key of the task's instrumented file among the learner's modules. */
export const RECORDABLE_MODULE = '#recordable';

/** A cluster configuration from which the user can start playing. */
export interface StartingPoint {
  /** The URL fragment that selects it; empty for the default. */
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** The user can't undo these steps. */
  readonly initialSteps: Schedule;
  /** The cluster's settings, if they differ from the protocol's defaults. */
  readonly runSetup?: RunSetup;
  /** Set if this point only opens saved runs that begin with empty disks. Starting over leads to the successor. */
  readonly successor?: StartingPoint;
  /** A failed run to load, paused before its last step. */
  readonly failed?: Pick<FailedRun, 'schedule' | 'summary' | 'isStall'>;
}

/** The configuration embedded in the page's script. */
export interface PlaySetup {
  readonly task: string;
  /** The first is used if the URL has no fragment. */
  readonly startingPoints: readonly [StartingPoint, ...StartingPoint[]];
  /** Enables the comparison with the reference solution. */
  readonly runsLearnerCode: boolean;
  /** Whether the reference can handle a step of the learner's design. */
  readonly isComparableWithReference?: boolean;
  /**
   * The functions that the reference supplies in a partly written file. Two correct designs need not fit together, so a
   * violation may then be no fault of the learner's.
   */
  readonly standIns?: readonly string[];
  readonly puzzle?: PuzzleView;
}

/** A replayable failure. `name` is the URL fragment that opens it. */
export interface FailedRun extends PlayableRun {
  readonly name: string;
  /** The failure message. */
  readonly summary: string;
  /** Set if something never happened. A replay of such a run violates no rule. */
  readonly isStall?: boolean;
}

/** Alternatives to the default, which is a fresh cluster running the learner's code. */
export interface PlayOptions {
  readonly puzzle?: LearnerPuzzle;
  readonly runSetup?: RunSetup;
  readonly failed?: readonly FailedRun[];
}

/** The learner's share of the code that a cluster runs. */
export interface LearnerCode {
  /** The compiled files by task id. */
  readonly scripts: Readonly<Record<string, string>>;
  /** The functions that the reference supplies, if the task's file is partly written. */
  readonly standIns: readonly string[];
  /** The task's file with the hooks that record its path. */
  readonly recordable?: { readonly code: string; readonly outline: SourceOutline };
}

export const REFERENCE_ONLY: LearnerCode = { scripts: {}, standIns: [] };

/** A description lists more of the learner's functions than this only if the stand-ins are no fewer. */
const LISTED_FUNCTIONS_MAX = 3;

export function engineSetupOf({ id, manifest }: Task, { standIns, recordable }: LearnerCode): EngineSetup {
  return {
    task: id,
    part: manifest.part,
    exports: manifest.exports,
    ...(standIns.length > 0 && { standIns }),
    ...(recordable && { outline: recordable.outline }),
  };
}

export function playSetupOf(
  { id, manifest }: Task,
  { scripts, standIns }: LearnerCode,
  options: PlayOptions,
): PlaySetup {
  const { puzzle } = options;
  return {
    task: id,
    startingPoints: startingPointsOf(manifest.part, options),
    runsLearnerCode: id in scripts && standIns.length < manifest.exports.length && !puzzle,
    ...(standIns.length > 0 && { standIns }),
    isComparableWithReference: isComparableWithReference(manifest.part),
    ...(puzzle && { puzzle: toPuzzleView(puzzle) }),
  };
}

/** Says which code the cluster runs. */
export function describeCode(
  { id, manifest }: Task,
  { scripts, standIns }: LearnerCode,
  { puzzle }: PlayOptions,
): string {
  const { file } = manifest;
  if (puzzle) return 'This cluster runs code with a deliberate bug. You control the network.';
  if (!(id in scripts)) return `${file} isn't written yet, so the cluster runs the reference solution.`;
  if (isWholeNodeTask(id)) return `Every server runs your ${file}.`;
  const hasEarlierParts = Object.keys(scripts).length > 1;
  if (standIns.length > 0) return describePartlyWritten(manifest, standIns, hasEarlierParts);
  return hasEarlierParts
    ? `The cluster runs your ${file} and your earlier solutions. Reference solutions replace any that you haven't written.`
    : `The cluster runs your ${file}, with reference solutions for the other parts.`;
}

function describePartlyWritten(
  { file, exports }: TaskManifest,
  standIns: readonly string[],
  hasEarlierParts: boolean,
): string {
  const own = exports.filter((name) => !standIns.includes(name));
  if (own.length === 0)
    return "The functions that you have written share data with one that you haven't, so the reference stands in for all of them.";
  const earlierParts = hasEarlierParts ? ', with your earlier solutions' : '';
  return own.length > Math.max(LISTED_FUNCTIONS_MAX, standIns.length)
    ? `The cluster runs your ${file}${earlierParts}. The reference stands in for ${formatList(standIns)}.`
    : `The cluster runs your ${formatList(own)}${earlierParts}. The reference stands in for the rest.`;
}

/** Generates an object literal that maps each task id to a function that evaluates its script. */
export function learnerModulesSource({ scripts, recordable }: LearnerCode): string {
  const loaders = Object.entries({ ...scripts, ...(recordable && { [RECORDABLE_MODULE]: recordable.code }) }).map(
    ([id, code]) => `${JSON.stringify(id)}: (${HARNESS_NAME}) => {\n${code}\nreturn $exports;\n},\n`,
  );
  return `{\n${loaders.join('')}}`;
}

export function startingPointsOf(
  part: string,
  { puzzle, runSetup, failed = [] }: PlayOptions,
): PlaySetup['startingPoints'] {
  const [first, ...others] = failed.map(
    ({ name, runSetup: failedSetup, schedule, summary, isStall = false }): StartingPoint => ({
      name,
      nodes: manualRunNodeIds(part, failedSetup),
      initialSteps: leadingStartSteps(schedule),
      runSetup: failedSetup,
      failed: { schedule, summary: escapeText(summary), isStall },
    }),
  );
  if (first) return [first, ...others];
  if (puzzle)
    return [
      {
        name: '',
        nodes: manualRunNodeIds(part),
        initialSteps: puzzle.schedule.slice(0, puzzle.opening),
        runSetup: { checkers: [puzzle.breaks] },
      },
    ];
  const point = {
    name: '',
    nodes: manualRunNodeIds(part, runSetup),
    initialSteps: initialSchedule(part, runSetup),
    ...(runSetup && { runSetup }),
  };
  const start = nodeFactoryOf(part)
    .byHand?.(part)
    ?.liveStart?.(manualRunNodes(part, runSetup)?.servers ?? []);
  if (!start || runSetup?.start) return [point];
  const successor = { ...point, runSetup: { ...runSetup, start } };
  return [successor, { ...point, successor }];
}

function leadingStartSteps(schedule: Schedule): Schedule {
  const first = schedule.findIndex(({ choice }) => choice.do !== 'start');
  return schedule.slice(0, first);
}
