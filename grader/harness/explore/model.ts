import { validateAdversaries } from '../adversary/validate-adversaries.ts';
import { serversOf } from '../cluster/run-conditions.ts';
import { conditionHolds, valueAt, type Condition, type FieldCondition } from '../cluster/script-step.ts';
import type { Adversaries } from '../node/behaviour.ts';
import type { Message, Milliseconds, NodeId } from '../node/node.ts';
import type { Rule } from '../trace/checker.ts';
import type { StateCopy } from '../trace/events.ts';
import type { Budget } from './budget-tracker.ts';

/** Restricts the nodes and states in which something may happen, and how often. */
export interface Allowance {
  /** Defaults to all nodes. */
  readonly nodes?: readonly NodeId[];
  readonly when?: readonly FieldCondition[];
  /**
   * The limit per run, across all nodes. Defaults to unlimited.
   *
   * A limit adds a counter to the explored state, so an unlimited event often produces fewer states. Allow unlimited
   * heartbeats rather than three; then no design runs out of them.
   */
  readonly times?: number;
  /** Applies `times` separately to each value of this field, for example once per `currentTerm`. */
  readonly per?: string;
}

/** An event that the model allows in addition to message delivery. */
export type Possibility = Allowance &
  (
    | { readonly do: 'fire'; readonly timer: string }
    /** A client request. */
    | { readonly do: 'ask'; readonly message: unknown }
    /** A message arrives as if `from` had sent it long ago. Its reply is discarded. */
    | { readonly do: 'inject'; readonly from: NodeId; readonly to: NodeId; readonly message: Message }
    /** A crash, either between steps or between any two effects of a step. */
    | { readonly do: 'crash' }
    /** A crashed server restarts from its disk. `when` and `per` refer to the disk contents. */
    | { readonly do: 'restart' }
  );

/** A fixed step that runs before exploration. */
export type SetupStep =
  | { readonly do: 'fire'; readonly node: NodeId; readonly timer: string }
  | { readonly do: 'ask'; readonly node: NodeId; readonly message: unknown }
  | { readonly do: 'inject'; readonly from: NodeId; readonly to: NodeId; readonly message: Message }
  | { readonly do: 'crash' | 'restart'; readonly node: NodeId }
  /**
   * Delivers messages, oldest first, until the condition holds or none is in flight. Messages from or to nodes outside
   * `among` are dropped.
   */
  | { readonly do: 'deliver'; readonly among?: readonly NodeId[]; readonly until?: Condition };

/** A reachability requirement: `node` must satisfy `when` in at least one explored state. */
export interface Goal {
  readonly node: NodeId;
  readonly when: readonly FieldCondition[];
  /** The failure message if the goal is unreachable. */
  readonly otherwise: string;
  readonly rule: Rule;
}

/**
 * Fields that are ignored when comparing states, unless the condition holds. This reduces task 3's model from 120,547
 * states to 34,204.
 */
export interface Stale {
  readonly fields: readonly string[];
  readonly unless: FieldCondition;
}

/** A message that a Byzantine server may send at any time, any number of times. */
export interface ForgedMessage {
  readonly from: NodeId;
  /** The recipients. Defaults to all correct servers. */
  readonly to?: readonly NodeId[];
  readonly message: Message;
}

/**
 * Plain data that, together with the node code, fully defines an exploration (a model-checking search). Time doesn't
 * advance: any timer that is set and allowed may fire, and RPCs never time out.
 */
export interface Model {
  readonly name: string;
  /** The number of servers, named S1, S2, ... */
  readonly servers: number;
  /** The number of clients, named C1, C2, ... Each should get one request per run. */
  readonly clients?: number;
  /** The behaviour of each Byzantine server. At most `f` are allowed. A `puppet` sends only the messages in `lies`. */
  readonly adversaries?: Adversaries;
  /** The number of Byzantine servers to tolerate. Defaults to floor((servers - 1) / 3). */
  readonly f?: number;
  /** Forged messages that Byzantine servers may send. Every interleaving is explored. */
  readonly lies?: readonly ForgedMessage[];
  /** Persistent fields that servers start with. */
  readonly start?: Readonly<Record<NodeId, StateCopy>>;
  /** Steps that run first, in this order. Messages that they deliver are not delivered again. */
  readonly setup?: readonly SetupStep[];
  /**
   * How far all clocks advance between the setup and the exploration, which happens at one instant. Code that reads the
   * clock then sees the setup's events as old and all later ones as current. Defaults to 0.
   */
  readonly setupAgoMs?: Milliseconds;
  /**
   * `reordering`: a sent message may arrive at any later time, any number of times, or never.
   * `immediate`: the oldest message is delivered or dropped before anything else happens. This has fewer states, so a
   * model can cover many terms.
   */
  readonly network: 'reordering' | 'immediate';
  /**
   * The events that may occur in addition to message deliveries. Code sleeping in `ctx.after` may wake at any moment,
   * any number of times, unless this list names that timer (`after 1`) and limits it.
   */
  readonly may: readonly Possibility[];
  /**
   * Lets every timer not listed here fire at any point, once each time it is set. For code that chooses its own timer
   * names.
   */
  readonly anyTimerBut?: readonly string[];
  /**
   * Prevents code that does nothing from passing. Checked only if the exploration is complete. Every correct design
   * must be able to reach each goal.
   */
  readonly goals?: readonly Goal[];
  /** Fields to ignore when comparing states. Sound only if the code under test can't read them while they are stale. */
  readonly stale?: readonly Stale[];
  /**
   * Exploration stops after finding this many states, or sooner if they grow too large. The test then passes, and its
   * `reach` records the cutoff.
   */
  readonly statesMax: number;
  /**
   * Exploration also stops after running node code this many times (default 20,000). This bounds code that enters a new
   * state on every message, for example by counting them.
   */
  readonly runsMax?: number;
}

/** Adds an `inject` possibility for each forged message and recipient. Throws if a sender isn't Byzantine. */
export function withForgedMessages(model: Model): Model {
  const { lies = [], adversaries = {}, may } = model;
  const servers = serversOf(model);
  validateAdversaries(adversaries, servers, model.f);
  const fromCorrectServer = lies.find(({ from }) => !(from in adversaries));
  if (fromCorrectServer)
    throw new RangeError(`${fromCorrectServer.from} can't send forged messages because it isn't an adversary.`);
  const correct = servers.filter((id) => !(id in adversaries));
  return {
    ...model,
    may: [
      ...may,
      ...lies.flatMap(({ from, to = correct, message }) =>
        to.map((one): Possibility => ({ do: 'inject', from, to: one, message })),
      ),
    ],
  };
}

export function isPossible({ nodes, when = [] }: Allowance, node: NodeId, state: StateCopy): boolean {
  return (nodes?.includes(node) ?? true) && when.every((one) => conditionHolds(one, state));
}

/** The budgets charged when this possibility occurs in this state. */
export function budgetsOf(model: Model, possibility: Possibility, state: StateCopy): readonly Budget[] {
  if (possibility.times === undefined) return [];
  const value = possibility.per === undefined ? '' : String(valueAt(state, possibility.per));
  return [{ name: `${model.may.indexOf(possibility)} ${value}`, limit: possibility.times }];
}
