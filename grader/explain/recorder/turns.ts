import type { Run } from '../../harness/cluster/simulation.ts';
import { isEqual, isObject, isRecord } from '../../harness/kernel/plain.ts';
import type { Milliseconds, NodeId } from '../../harness/node/node.ts';
import type { ProtocolAdapter } from '../../harness/protocol/adapter.ts';
import type { EraRole } from '../../harness/protocol/diagram-adapter.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { copyText } from '../../harness/protocol/safe-copy.ts';
import { isNumberedEvent, type StateCopy } from '../../harness/trace/events.ts';
import { eraRoleOf } from '../diagram/node-state.ts';
import { pathKeyOf, valueAt, type StatePath } from './state-paths.ts';

/** What the trace says about a turn: its event, and then each write that ends before the node's next event. */
export interface RunTurn {
  /** A start has the number of its restart, if any. */
  readonly number: number | undefined;
  readonly isStart: boolean;
  readonly steps: RunStep[];
}

interface RunStep {
  readonly at: Milliseconds;
  /** The fields of the state that it changed. */
  readonly changed: readonly string[];
  readonly before?: StateCopy;
  readonly after?: StateCopy;
}

/** Lists each node's turns in order. */
export function turnsByNode({ trace: { events }, error }: Run): ReadonlyMap<NodeId, RunTurn[]> {
  const turns = new Map<NodeId, RunTurn[]>();
  const restarts = new Map<NodeId, number>();
  const add = (node: NodeId, kind: string, number: number, step: RunStep): void => {
    const own = turns.getOrInsertComputed(node, () => []);
    if (kind === 'durable') own.at(-1)?.steps.push(step);
    else own.push({ number: kind === 'start' ? restarts.get(node) : number, isStart: kind === 'start', steps: [step] });
  };
  let count = 0;
  for (const event of events) {
    if (isNumberedEvent(event)) count++;
    if (event.kind === 'restart') restarts.set(event.node, count);
    if (event.kind === 'step') add(event.node, event.event.kind, count, event);
  }
  // The event whose handler threw is not in the trace.
  if (error?.event) add(error.node, error.event.kind, count + 1, { at: events.at(-1)?.at ?? 0, changed: [] });
  return turns;
}

/** Every protocol's state has this field for the submission's data. */
const OWN = 'own';
/** How many members of a collection are traced back, and how deep. */
const MEMBERS_MAX = 8;
const DEPTH_MAX = 4;
const VALUE_LENGTH = 40;

/** A node's state before and after one of its turns. */
export interface TurnState {
  readonly node: NodeId | undefined;
  readonly before: StateCopy;
  readonly after: StateCopy;
  readonly isStart?: boolean;
}

/**
 * Scratch data that a node has kept unchanged since an earlier era: a term, ballot, view or round. That is a fact of
 * the run, so it is listed even without a place. Scratch data is in `own`, or in the adapter's `scratchFields`.
 */
export interface Leftover {
  readonly path: StatePath;
  /** The value at the path, or with `isItem` one item of that Set or array. */
  readonly text: string;
  readonly isItem: boolean;
  /** The turn that stored it, and the names of the eras then and now, such as `term 2`. */
  readonly turn: number;
  readonly era: string;
  readonly currentEra: string;
}

interface Standing extends Pick<EraRole, 'role'> {
  readonly era: string;
}

/** The states around all turns of a case. Unlike a recording, they have no gaps, but name no lines. */
export class TurnStates {
  readonly #turns: readonly (TurnState | undefined)[];
  readonly #isReplicated = new Map<string, boolean>();

  /** A turn has no states if it threw, or if the next call interrupted it. */
  constructor(turns: readonly (TurnState | undefined)[]) {
    this.#turns = turns;
  }

  /** Whether a part of the state has the submission's own shape, so that the reference ignores it. */
  isPrivate([field, key]: StatePath, turn: number): boolean {
    const fields = [OWN, ...(this.#adapterAt(turn)?.privateFields ?? [])];
    return field !== undefined && key !== undefined && fields.includes(field);
  }

  /** Extends a path by as many of the `fields` as the state has there. */
  narrow(path: StatePath, [field, ...rest]: readonly string[], turn: number): StatePath {
    if (field === undefined || valueAt(this.#turns[turn]?.after, [...path, field]) === undefined) return path;
    return this.narrow([...path, field], rest, turn);
  }

  /** Returns the turn that gave a part of the state the value with which `turn` began. */
  lastChangeOf(path: StatePath, turn: number): number | undefined {
    return this.#arrivalOf((state) => partAt(state, path), turn);
  }

  eraAfter(turn: number): string | undefined {
    const states = this.#turns[turn];
    return standingOf(states?.after, states?.node)?.era;
  }

  /** Finds scratch data of an earlier era at or below a path. `changed` has the fields that the turn has changed so far. */
  leftoverAt(path: StatePath, turn: number, changed: readonly string[]): Leftover | undefined {
    const states = this.#turns[turn];
    if (!states || !this.#isScratch(path, turn)) return undefined;
    const { node, before, after } = states;
    const current = { ...before, ...Object.fromEntries(changed.map((field) => [field, after[field]])) };
    const currentEra = standingOf(current, node)?.era;
    if (currentEra === undefined) return undefined;
    const owners = path.map((_, i) => valueAt(before, path.slice(0, i + 1))).filter(isRecord);
    if (owners.some((one) => isTaggedWith(one, currentEra))) return undefined;
    const trace = (at: StatePath, value: unknown, isItem: boolean): Leftover | undefined => {
      const select = (state: StateCopy): unknown =>
        isItem ? itemsOf(valueAt(state, at)).some((item) => isEqual(item, value)) : valueAt(state, at);
      if (changed.includes(at[0] ?? '') && !isEqual(select(before), select(after))) return undefined;
      const arrival = this.#arrivalOf(select, turn);
      const era = this.eraAfter(arrival ?? -1);
      if (arrival === undefined || era === undefined || era === currentEra || isTaggedWith(value, currentEra))
        return undefined;
      return { path: at, text: copyText(value, VALUE_LENGTH), isItem, turn: arrival, era, currentEra };
    };
    const search = (at: StatePath): Leftover | undefined => {
      const value = valueAt(before, at);
      if (isBlank(value) || (isRecord(value) && isTaggedWith(value, currentEra))) return undefined;
      const inMembers = (): Leftover | undefined =>
        Array.isArray(value) || value instanceof Set
          ? firstOf(itemsOf(value), (item) => trace(at, item, true))
          : firstOf(at.length < DEPTH_MAX ? keysOf(value) : [], (key) => search([...at, key]));
      return trace(at, value, false) ?? inMembers();
    };
    const owner = path.slice(0, -1);
    const set = valueAt(before, owner);
    if (!(set instanceof Set)) return search(path);
    const item = itemsOf(set).find((one) => pathKeyOf(one) === path.at(-1));
    return item === undefined ? undefined : trace(owner, item, true);
  }

  /** Returns undefined if the node started with the value, or if the test has set it. */
  #arrivalOf(select: (state: StateCopy) => unknown, turn: number): number | undefined {
    const reader = this.#turns[turn];
    const value = reader && select(reader.before);
    for (let at = turn - 1; at >= 0; at--) {
      const states = this.#turns[at];
      if (!states || (reader && states.node !== reader.node)) continue;
      if (!reader || states.isStart || !isEqual(select(states.after), value)) return undefined;
      if (!isEqual(select(states.before), value)) return at;
    }
    return undefined;
  }

  #isScratch([field = '', key]: StatePath, turn: number): boolean {
    if (field === OWN) return key !== undefined;
    const fields = this.#adapterAt(turn)?.scratchFields?.(this.#turns[turn]?.before ?? {});
    return fields?.includes(field) === true && !this.#isChangedInBothRoles(field);
  }

  /** What leaders and followers both change within an era, such as a commit index, is meant to outlast it. */
  #isChangedInBothRoles(field: string): boolean {
    const isChangedAs = (role: EraRole['role']): boolean =>
      this.#turns.some((states) => {
        if (!states || isEqual(states.before[field], states.after[field])) return false;
        const [from, to] = [states.before, states.after].map((state) => standingOf(state, states.node));
        return from?.role === role && (role === 'follows' ? to?.role === role : isEqual(from, to));
      });
    return this.#isReplicated.getOrInsertComputed(field, () => isChangedAs('leads') && isChangedAs('follows'));
  }

  #adapterAt(turn: number): ProtocolAdapter | undefined {
    const states = this.#turns[turn] ?? this.#turns.find(Boolean);
    return states && adapterOf(states.before);
  }
}

function standingOf(state: StateCopy | undefined, node: NodeId = ''): Standing | undefined {
  const names: string[] = [];
  const standing = state && eraRoleOf(state, (name) => names.push(name) - 1, node);
  const era = names[standing?.era ?? -1];
  return standing && era !== undefined ? { era, role: standing.role } : undefined;
}

/** The last key of a path may also be an item of a Set. */
function partAt(state: StateCopy, path: StatePath): unknown {
  const owner = valueAt(state, path.slice(0, -1));
  if (!(owner instanceof Set)) return valueAt(state, path);
  return itemsOf(owner).find((item) => pathKeyOf(item) === path.at(-1));
}

function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) || value instanceof Set ? [...(value as Iterable<unknown>)] : [];
}

function keysOf(value: unknown): readonly string[] {
  return value instanceof Map ? [...value.keys()].map(pathKeyOf) : isObject(value) ? Object.keys(value) : [];
}

/** Whether a value arrived early for an era that it names, as `{view: 2}` does for `view 2`. */
function isTaggedWith(value: unknown, era: string): boolean {
  const isTag = ([key, field]: [string, unknown]): boolean =>
    typeof field === 'number' && era.split(', ').includes(`${key} ${field}`);
  return (
    (isRecord(value) && Object.entries(value).some(isTag)) || itemsOf(value).some((item) => isTaggedWith(item, era))
  );
}

/** Whether a value is what a reset would leave. */
function isBlank(value: unknown): boolean {
  if (!isObject(value)) return !value;
  if (value instanceof Map || value instanceof Set) return value.size === 0;
  return Array.isArray(value) ? value.length === 0 : Object.values(value).every(isBlank);
}

function firstOf<Member>(
  members: readonly Member[],
  find: (member: Member) => Leftover | undefined,
): Leftover | undefined {
  return members.values().take(MEMBERS_MAX).map(find).find(Boolean);
}
