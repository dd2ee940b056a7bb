import type { FaultAction } from '../fault-injection/fault-schedule.ts';
import { isEqual } from '../kernel/plain.ts';
import type { Message, Milliseconds, NodeId } from '../node/node.ts';
import type { Rule } from '../trace/checker.ts';
import type { StateCopy } from '../trace/events.ts';

/**
 * One step of a scenario's script, the fixed sequence of actions and assertions with which a simulation starts. Steps
 * specify outcomes, never which or how many messages achieve them.
 */
export type ScriptStep =
  | FaultAction
  /** Partitions the servers: links within a group stay up and all others are cut. */
  | { readonly do: 'connect'; readonly groups: readonly (readonly NodeId[])[] }
  // Submits a client request to the node.
  | { readonly do: 'ask'; readonly node: NodeId; readonly message: unknown }
  /** Delivers a message as if `from` had sent it long ago. */
  | { readonly do: 'inject'; readonly from: NodeId; readonly to: NodeId; readonly message: Message }
  /**
   * Holds messages sent on this link until `release` delivers them all at once. With `duplicates`, they are delivered as
   * usual, and a copy of each is held, even while the link is cut.
   */
  | { readonly do: 'hold'; readonly from: NodeId; readonly to: NodeId; readonly duplicates?: boolean }
  /** With `from`, releases only that node's messages. */
  | { readonly do: 'release'; readonly order: 'oldest-first' | 'newest-first'; readonly from?: NodeId }
  | { readonly do: 'wait'; readonly ms: Milliseconds }
  /** Makes manual timers fire automatically from now on. */
  | { readonly do: 'free-timers' }
  /**
   * Runs until all conditions hold. On timeout, reports a violation of `rule` with the message `otherwise`. That message
   * states the requirement, and the simulator adds what it observed.
   */
  | {
      readonly do: 'until';
      readonly all: readonly Condition[];
      readonly withinMs: Milliseconds;
      readonly otherwise: string;
      readonly rule: Rule;
    }
  /** Reports a violation of `rule` unless all conditions hold now. */
  | { readonly do: 'expect'; readonly all: readonly Condition[]; readonly otherwise: string; readonly rule: Rule }
  /** Adds a note to the printed account of the run. */
  | { readonly do: 'note'; readonly text: string };

/** A constraint on the value at a path in a node's state, such as `commitIndex`, `log.length` or `matchIndex.S3`. */
export interface FieldCondition {
  readonly field: string;
  readonly is?: unknown;
  readonly atLeast?: number;
  readonly atMost?: number;
}

/** A constraint on a specific node's state. */
export interface Condition extends FieldCondition {
  readonly node: NodeId;
}

/** Returns the value at a dotted path, such as `log.length` or `matchIndex.S3`. */
export function valueAt(state: StateCopy, path: string): unknown {
  let value: unknown = state;
  for (const key of path.split('.')) value = (value as Record<string, unknown> | null | undefined)?.[key];
  return value;
}

export function conditionHolds(condition: FieldCondition, state: StateCopy): boolean {
  const value = valueAt(state, condition.field);
  if ('is' in condition && !isEqual(value, condition.is)) return false;
  if (condition.atLeast !== undefined && !(typeof value === 'number' && value >= condition.atLeast)) return false;
  return condition.atMost === undefined || (typeof value === 'number' && value <= condition.atMost);
}
