import type { FaultAction } from '../fault-injection/fault-schedule.ts';
import type { Message, Milliseconds, NodeId } from '../node/node.ts';
import type { Rule } from '../trace/checker.ts';
import type { Condition } from './condition.ts';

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
