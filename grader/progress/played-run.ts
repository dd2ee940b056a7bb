import type { Choice, Schedule } from '../harness/cluster/schedule.ts';
import { isEqual, isRecord } from '../harness/kernel/plain.ts';
import type { NodeId } from '../harness/node/node.ts';
import type { RunSetup } from '../harness/protocol/stage.ts';
import type { PlayableRun } from '../harness/suite/outcome.ts';
import { shortId } from '../workbook/task-id.ts';

/**
 * A cluster run whose events the learner scheduled by hand in `grade play`, as saved in a file or in the page's URL.
 */
export interface PlayedRun {
  /** The task id. */
  readonly task: string;
  /** The name of the puzzle (a cluster with a deliberate bug); absent if the run used the learner's code. */
  readonly puzzle?: string;
  /** Non-default cluster settings, such as those of a failed test or Byzantine nodes. */
  readonly stage?: RunSetup;
  readonly schedule: Schedule;
}

/** The most servers, and the most clients, that a playable cluster may have. */
export const NODES_MAX = 9;

/** A trailing `?` marks an optional field. */
type FieldType = 'node' | 'node?' | 'number' | 'number?' | 'text' | 'request';

/** A message is identified by the step that sent it (`cause`), its receiver, and its ordinal (`nth`). */
const messageFields: Readonly<Record<string, FieldType>> = { cause: 'number', to: 'node', nth: 'number' };

/** The fields of each kind of scheduling choice that a saved run may contain. See `Choice` for their meanings. */
const choiceFields: Readonly<Partial<Record<Choice['do'], Readonly<Record<string, FieldType>>>>> = {
  'start': { node: 'node' },
  'deliver': messageFields,
  'lose': messageFields,
  'give-up': messageFields,
  'fire': { node: 'node', timer: 'text' },
  'written': { node: 'node' },
  'ask': { node: 'node', message: 'request' },
  'crash': { node: 'node', afterEffects: 'number?' },
  'disarm': { node: 'node' },
  'restart': { node: 'node' },
  'cut': { node: 'node', from: 'node?' },
  'heal': { node: 'node', from: 'node?' },
  'inject': { from: 'node', to: 'node', message: 'request' },
  'note': { text: 'text' },
};

/** The task and cluster that a saved run must match to be replayed. */
export interface ReplayTarget {
  readonly task: string;
  readonly nodes: readonly NodeId[];
  readonly puzzle?: { readonly name: string };
  readonly stage?: RunSetup | undefined;
}

/** Extracts the puzzle and cluster settings from a saved run, omitting invalid values. */
export function readRunSetup(text: string): Pick<PlayedRun, 'puzzle' | 'stage'> {
  const saved = tryParseJson(text);
  if (!isRecord(saved)) return {};
  const { puzzle, stage } = saved;
  return { ...(typeof puzzle === 'string' && { puzzle }), ...(isStage(stage) && { stage }) };
}

/** A validator for each cluster setting. */
const stageValidators: Readonly<Record<keyof RunSetup, (value: unknown) => boolean>> = {
  seed: isCount,
  servers: (value) => isCount(value) && value > 0 && value <= NODES_MAX,
  clients: (value) => isCount(value) && value <= NODES_MAX,
  start: isRecordOfRecords,
  adversaries: isRecordOfRecords,
  clockRates: (value) => isRecord(value) && Object.values(value).every((rate) => typeof rate === 'number' && rate > 0),
  checkers: isStringList,
  atOnce: (value) => isRecord(value) && isStringList(value['timers']),
};

function isStage(value: unknown): value is RunSetup {
  return (
    isRecord(value) &&
    Object.entries(value).every(
      ([name, part]) => Object.hasOwn(stageValidators, name) && stageValidators[name as keyof RunSetup](part),
    )
  );
}

/** Checks the shape of a failing run read from a stored result. */
export function isPlayableRun(value: unknown): value is PlayableRun {
  return (
    isRecord(value) &&
    isStage(value['stage']) &&
    Array.isArray(value['schedule']) &&
    value['schedule'].every((step) => isRecord(step) && isRecord(step['choice']))
  );
}

function isRecordOfRecords(value: unknown): boolean {
  return isRecord(value) && Object.values(value).every(isRecord);
}

function isStringList(value: unknown): boolean {
  return Array.isArray(value) && value.every((name) => typeof name === 'string');
}

/**
 * Parses and validates a saved run. Returns its schedule or an error message, in which `sourceName` names the input.
 */
export function readPlayedRun(
  text: string,
  sourceName: string,
  { task, nodes, puzzle, stage }: ReplayTarget,
  advice = `Save it again from the page that \`npx grade play ${shortId(task)}\` opens.`,
): Schedule | string {
  const saved = tryParseJson(text);
  if (
    !isRecord(saved) ||
    typeof saved['task'] !== 'string' ||
    !Array.isArray(saved['schedule']) ||
    (saved['stage'] !== undefined && !isStage(saved['stage']))
  )
    return `${sourceName} is not a saved run, or is damaged. ${advice}`;
  if (saved['task'] !== task)
    return `${sourceName} is a run of ${shortId(saved['task'])}, not ${shortId(task)}. Replay it with its own task.`;
  if (saved['puzzle'] !== puzzle?.name)
    return `${sourceName} was played ${saved['puzzle'] === undefined ? 'with your own code' : 'in another puzzle'}, and can't be played here.`;
  if (!isEqual(saved['stage'] ?? null, stage ?? null))
    return `${sourceName} was played with a different set of servers, and can't be played here.`;
  const steps = saved['schedule'] as readonly unknown[];
  const invalidIndex = steps.findIndex((step, i) => !isStep(step, steps[i - 1], nodes));
  return invalidIndex < 0
    ? (steps as Schedule)
    : `Step ${invalidIndex + 1} in ${sourceName} is not a valid step. ${advice}`;
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Validates a step's fields. Ids must increase, and time must not decrease. */
function isStep(step: unknown, before: unknown, nodes: readonly string[]): boolean {
  if (!isRecord(step) || !isRecord(step['choice'])) return false;
  const { id, at, choice } = step;
  const [idBefore, atBefore] = isRecord(before) ? [before['id'], before['at']] : [0, 0];
  if (!isCount(id) || !isCount(at) || id <= (idBefore as number) || at < (atBefore as number)) return false;
  const { do: action, ...values } = choice;
  const fields =
    typeof action === 'string' && Object.hasOwn(choiceFields, action)
      ? choiceFields[action as Choice['do']]
      : undefined;
  if (!fields || !Object.keys(values).every((name) => Object.hasOwn(fields, name))) return false;
  const isNode = (value: unknown): boolean => nodes.some((node) => node === value);
  const validators: Readonly<Record<FieldType, (value: unknown) => boolean>> = {
    'node': isNode,
    'node?': (value) => value === undefined || isNode(value),
    'number': isCount,
    'number?': (value) => value === undefined || isCount(value),
    'text': (value) => typeof value === 'string',
    'request': isRecord,
  };
  return Object.entries(fields).every(([name, field]) => validators[field](values[name]));
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
