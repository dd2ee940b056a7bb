import * as v from 'valibot';
import type { Choice, Schedule } from '../../harness/cluster/schedule.ts';
import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { RunSetup } from '../../harness/protocol/run-setup.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import { tryParseJson } from '../../base/try-parse-json.ts';
import { recordOf } from '../../base/schema.ts';
import { renameRunFields } from './stored-result/rename-fields.ts';

/**
 * A cluster run whose events the learner scheduled by hand in `grade play`, as saved in a file or in the page's URL.
 */
export interface PlayedRun {
  /** The task id. */
  readonly task: string;
  /** The name of the puzzle (a cluster with a deliberate bug); absent if the run used the learner's code. */
  readonly puzzle?: string;
  /** Non-default cluster settings, such as those of a failed test or Byzantine nodes. */
  readonly runSetup?: RunSetup;
  readonly schedule: Schedule;
}

/** The most servers that a learner can choose for a cluster. */
export const NODES_MAX = 9;

/** The most servers, and the most clients, in a saved run. A failed test's cluster may be larger than a chosen one. */
const SAVED_NODES_MAX = 100;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const anyRecord = recordOf(v.unknown());

const setupFields = v.strictObject({
  seed: v.optional(count),
  servers: v.optional(v.pipe(count, v.minValue(1), v.maxValue(SAVED_NODES_MAX))),
  clients: v.optional(v.pipe(count, v.maxValue(SAVED_NODES_MAX))),
  start: v.optional(recordOf(anyRecord)),
  adversaries: v.optional(recordOf(anyRecord)),
  clockRates: v.optional(recordOf(v.pipe(v.number(), v.gtValue(0)))),
  checkers: v.optional(v.array(v.string())),
  atOnce: v.optional(v.object({ timers: v.array(v.string()) })),
} satisfies Record<keyof RunSetup, v.GenericSchema>);
const runSetupSchema = v.custom<RunSetup>((value) => isRecord(value) && v.is(setupFields, value));

/** A failing run in a stored result. */
export const playableRun: v.GenericSchema = v.object({
  runSetup: runSetupSchema,
  schedule: v.array(v.object({ choice: anyRecord })),
});

const savedRun = v.looseObject({
  task: v.string(),
  runSetup: v.optional(runSetupSchema),
  schedule: v.array(v.unknown()),
});

/** The steps that a saved run of these nodes may contain. See `Choice` for their meanings. */
function stepSchema(nodes: readonly NodeId[]): v.GenericSchema {
  const node = v.picklist(nodes);
  const kinds = (...names: Choice['do'][]): v.GenericSchema => v.picklist(names);
  const choice = v.variant('do', [
    v.strictObject({ do: kinds('start', 'written', 'disarm', 'restart'), node }),
    v.strictObject({ do: kinds('deliver', 'lose', 'give-up'), cause: count, to: node, nth: count }),
    v.strictObject({ do: kinds('fire'), node, timer: v.string() }),
    v.strictObject({ do: kinds('ask'), node, message: anyRecord }),
    v.strictObject({ do: kinds('crash'), node, afterEffects: v.optional(count) }),
    v.strictObject({ do: kinds('cut', 'heal'), node, from: v.optional(node) }),
    v.strictObject({ do: kinds('inject'), from: node, to: node, message: anyRecord }),
    v.strictObject({ do: kinds('note'), text: v.string() }),
  ]);
  return v.object({ id: count, at: count, choice });
}

/** The task and cluster that a saved run must match to be replayed. */
export interface ReplayTarget {
  readonly task: string;
  readonly nodes: readonly NodeId[];
  readonly puzzle?: { readonly name: string };
  readonly runSetup?: RunSetup | undefined;
}

/** Extracts the puzzle and cluster settings from a saved run, omitting invalid values. */
export function readRunSetup(text: string): Pick<PlayedRun, 'puzzle' | 'runSetup'> {
  const saved = renameRunFields(tryParseJson(text));
  if (!isRecord(saved)) return {};
  const { puzzle, runSetup } = saved;
  return { ...(typeof puzzle === 'string' && { puzzle }), ...(v.is(runSetupSchema, runSetup) && { runSetup }) };
}

/**
 * Parses and validates a saved run. Returns its schedule or an error message, in which `sourceName` names the input.
 */
export function readPlayedRun(
  text: string,
  sourceName: string,
  { task, nodes, puzzle, runSetup }: ReplayTarget,
  advice = `Save it again from the page that \`npx grade play ${shortId(task)}\` opens.`,
): Schedule | string {
  const saved = renameRunFields(tryParseJson(text));
  if (!v.is(savedRun, saved)) return `${sourceName} is not a saved run, or is damaged. ${advice}`;
  if (saved.task !== task)
    return `${sourceName} is a run of ${shortId(saved.task)}, not ${shortId(task)}. Replay it with its own task.`;
  if (saved['puzzle'] !== puzzle?.name)
    return `${sourceName} was played ${saved['puzzle'] === undefined ? 'with your own code' : 'in another puzzle'}, and can't be played here.`;
  if (!isEqual(saved.runSetup ?? null, runSetup ?? null))
    return `${sourceName} was played with a different set of servers, and can't be played here.`;
  const steps = saved.schedule as Schedule;
  const validStep = stepSchema(nodes);
  const invalidIndex = steps.findIndex((step, i) => {
    const before = steps[i - 1] ?? { id: 0, at: 0 };
    return !v.is(validStep, step) || step.id <= before.id || step.at < before.at;
  });
  return invalidIndex < 0 ? steps : `Step ${invalidIndex + 1} in ${sourceName} is not a valid step. ${advice}`;
}
