import { isEqual } from '../kernel/plain.ts';
import type { NodeId } from '../node/node.ts';
import type { StateCopy } from './events.ts';

/** A value that a failure is about, such as an entry or a vote. Reports show the events that stored and lost it. */
export interface Subject<State = StateCopy> {
  /** Returns the value in a node's state or on its disk, or undefined if it isn't there. A count may stand for it. */
  read(state: State): unknown;
  /** A noun phrase, such as `entry 2 of term 3`. If it is given, reports say which servers have the value. */
  readonly name?: string;
  /** The name of the member that holds the value. Reports never abbreviate its changes. */
  readonly key?: string;
  /** The nodes at which the value's changes matter. By default the violation's nodes, and any node that loses it. */
  readonly nodes?: readonly NodeId[];
  /** Set if the value's changes are shown only when there is room. */
  readonly isBackground?: true;
  /** Whether a node in this state no longer needs the value, as after a snapshot. */
  mayDiscard?(state: State): boolean;
}

/** Follows the copies of a value, wherever a state keeps them. */
export function copiesOf(value: unknown): Subject {
  const count = memoizeByIdentity((data): number =>
    isEqual(data, value) ? 1 : membersOf(data).reduce((sum, [, member]) => sum + count(member), 0),
  );
  return { read: (state) => count(state) || undefined };
}

/** Follows whether a state has any copy of a value, such as a digest that each vote repeats. */
export function presenceOf(value: unknown): Subject {
  const copies = copiesOf(value);
  return { read: (state) => copies.read(state) !== undefined || undefined };
}

/** Follows every field or Map entry with this name, at any depth of a state. */
export function membersNamed(key: string): Subject {
  const collect = memoizeByIdentity((data): readonly unknown[] =>
    membersOf(data).flatMap(([name, member]) => (String(name) === key ? [member] : collect(member))),
  );
  return { key, read: (state) => (collect(state).length > 0 ? collect(state) : undefined) };
}

/** Returns the keys and values of a record, array, Map or Set, and nothing for any other value. */
export function membersOf(data: unknown): readonly (readonly [key: unknown, value: unknown])[] {
  if (data instanceof Map) return [...(data as ReadonlyMap<unknown, unknown>)];
  if (Array.isArray(data) || data instanceof Set) return Array.from(data, (item: unknown) => [undefined, item]);
  return typeof data === 'object' && data !== null ? Object.entries(data) : [];
}

/** Consecutive states share their unchanged parts, so each part is searched only once. */
function memoizeByIdentity<Result>(compute: (data: unknown) => Result): (data: unknown) => Result {
  const results = new WeakMap<object, Result>();
  return (data) => {
    if (typeof data !== 'object' || data === null) return compute(data);
    if (!results.has(data)) results.set(data, compute(data));
    return results.get(data) as Result;
  };
}
