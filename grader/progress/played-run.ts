import type { Choice, Schedule } from '../harness/cluster/schedule.ts';
import { isEqual, isRecord } from '../harness/kernel/plain.ts';
import type { NodeId } from '../harness/node/node.ts';
import type { Stage } from '../harness/protocol/stage.ts';
import type { PlayableRun } from '../harness/suite/outcome.ts';
import { shortId } from '../workbook/task-id.ts';

/** A run that somebody has played by hand, as it is kept in a file and in the page's address. */
export interface PlayedRun {
  /** Folder name of the task. */
  readonly task: string;
  /** Name of the puzzle, where it isn't the learner's code that was played. */
  readonly puzzle?: string;
  /** Where it isn't the protocol's usual one: a run had failed there, or somebody lies. */
  readonly stage?: Stage;
  readonly schedule: Schedule;
}

/** Nobody draws more than that. */
export const NODES_MAX = 9;

/** A mark for what may be missing. */
type Field = 'node' | 'node?' | 'number' | 'number?' | 'text' | 'request';

const parcel: Readonly<Record<string, Field>> = { cause: 'number', to: 'node', nth: 'number' };

/** What can be chosen by hand, or happens in a run that had failed, and what is to be said about it. */
const choices: Readonly<Partial<Record<Choice['do'], Readonly<Record<string, Field>>>>> = {
  'start': { node: 'node' },
  'deliver': parcel,
  'lose': parcel,
  'give-up': parcel,
  'fire': { node: 'node', timer: 'text' },
  'written': { node: 'node' },
  'ask': { node: 'node', message: 'request' },
  'crash': { node: 'node', afterEffects: 'number?' },
  'disarm': { node: 'node' },
  'restart': { node: 'node' },
  'cut': { node: 'node', from: 'node?' },
  'heal': { node: 'node' },
  'inject': { from: 'node', to: 'node', message: 'request' },
  'note': { text: 'text' },
};

/** Where a run is to be played again. */
export interface RunPlace {
  readonly task: string;
  readonly nodes: readonly NodeId[];
  readonly puzzle?: { readonly name: string };
  readonly stage?: Stage | undefined;
}

/** What a kept run says of where it was played. */
export function placeOfRun(text: string): Pick<PlayedRun, 'puzzle' | 'stage'> {
  const kept = parsed(text);
  if (!isRecord(kept)) return {};
  const { puzzle, stage } = kept;
  return { ...(typeof puzzle === 'string' && { puzzle }), ...(isStage(stage) && { stage }) };
}

const parts: Readonly<Record<keyof Stage, (value: unknown) => boolean>> = {
  seed: isCount,
  servers: (value) => isCount(value) && value > 0 && value <= NODES_MAX,
  clients: (value) => isCount(value) && value <= NODES_MAX,
  start: isRecordOfRecords,
  adversaries: isRecordOfRecords,
  clockRates: (value) => isRecord(value) && Object.values(value).every((rate) => typeof rate === 'number' && rate > 0),
  checkers: isNames,
  atOnce: (value) => isRecord(value) && isNames(value['timers']),
};

function isStage(value: unknown): value is Stage {
  return (
    isRecord(value) &&
    Object.entries(value).every(([name, part]) => Object.hasOwn(parts, name) && parts[name as keyof Stage](part))
  );
}

/** A failing run that is kept with a result. */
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

function isNames(value: unknown): boolean {
  return Array.isArray(value) && value.every((name) => typeof name === 'string');
}

/** The choices that a text keeps; a sentence where it keeps none of this task. `called` is what people call the text. */
export function readPlayedRun(
  text: string,
  called: string,
  { task, nodes, puzzle, stage }: RunPlace,
): Schedule | string {
  const again = `Save it again from the page that \`npx grade play ${shortId(task)}\` opens.`;
  const kept = parsed(text);
  if (
    !isRecord(kept) ||
    typeof kept['task'] !== 'string' ||
    !Array.isArray(kept['schedule']) ||
    (kept['stage'] !== undefined && !isStage(kept['stage']))
  )
    return `${called} is not a saved run, or is damaged. ${again}`;
  if (kept['task'] !== task)
    return `${called} is a run of ${shortId(kept['task'])}, not ${shortId(task)}. Replay it with its own task.`;
  if (kept['puzzle'] !== puzzle?.name)
    return `${called} was played ${kept['puzzle'] === undefined ? 'with your own code' : 'in another puzzle'}, and can't be played here.`;
  if (!isEqual(kept['stage'] ?? null, stage ?? null))
    return `${called} was played with a different set of servers, and can't be played here.`;
  const steps = kept['schedule'] as readonly unknown[];
  const wrong = steps.findIndex((step, i) => !isStep(step, steps[i - 1], nodes));
  return wrong < 0 ? (steps as Schedule) : `Step ${wrong + 1} in ${called} is not a valid step. ${again}`;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Ids go up, and time doesn't run back. */
function isStep(step: unknown, before: unknown, nodes: readonly string[]): boolean {
  if (!isRecord(step) || !isRecord(step['choice'])) return false;
  const { id, at, choice } = step;
  const [idBefore, atBefore] = isRecord(before) ? [before['id'], before['at']] : [0, 0];
  if (!isCount(id) || !isCount(at) || id <= (idBefore as number) || at < (atBefore as number)) return false;
  const { do: what, ...given } = choice;
  const fields = typeof what === 'string' && Object.hasOwn(choices, what) ? choices[what as Choice['do']] : undefined;
  if (!fields || !Object.keys(given).every((name) => Object.hasOwn(fields, name))) return false;
  const isNode = (value: unknown): boolean => nodes.some((node) => node === value);
  const fits: Readonly<Record<Field, (value: unknown) => boolean>> = {
    'node': isNode,
    'node?': (value) => value === undefined || isNode(value),
    'number': isCount,
    'number?': (value) => value === undefined || isCount(value),
    'text': (value) => typeof value === 'string',
    'request': isRecord,
  };
  return Object.entries(fields).every(([name, field]) => fits[field](given[name]));
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
