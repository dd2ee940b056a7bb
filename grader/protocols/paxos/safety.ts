import type { NodeId } from '../../harness/node/node.ts';

/** A proposed value in a history or model. Compare values with `===`. */
export type Value = string | number | boolean | null;

/** A ballot in a history or model: an integer from 1, regardless of the format the nodes used. */
export type BallotNumber = number;

/**
 * An acceptor promised `n` and reported its last accepted ballot and value (both null if none). Paxos Made Simple §2.2
 * (phase 1 (b)).
 */
export interface PromiseGiven {
  readonly type: 'promise';
  readonly from: NodeId;
  readonly n: BallotNumber;
  readonly acceptedN: BallotNumber | null;
  readonly acceptedV: Value;
}

/** A proposer sent or resent an accept request for `v` under `n`. Paxos Made Simple §2.2 (phase 2 (a)). */
export interface ValueProposed {
  readonly type: 'accept';
  readonly n: BallotNumber;
  readonly v: Value;
}

/** An acceptor accepted (voted for) `v` under `n`. Paxos Made Simple §2.2 (phase 2 (b)). */
export interface VoteCast {
  readonly type: 'accepted';
  readonly from: NodeId;
  readonly n: BallotNumber;
  readonly v: Value;
}

export type PaxosEvent = PromiseGiven | ValueProposed | VoteCast;

/** The history of a run: all its events in order, including promises and votes that were later overwritten or lost. */
export interface PaxosTrace {
  readonly acceptors: readonly NodeId[];
  readonly events: readonly PaxosEvent[];
}

/**
 * The rules of task 13 (Paxos Made Simple §2.2):
 * - `PROMISE-MONO`: no acceptor accepts a ballot below one that it has promised (P1a).
 * - `ONE-VALUE`: only one value is proposed under each ballot.
 * - `P2C`: before each proposal (n, v), a majority has promised n, and their promises make v safe.
 * - `AGREE`: only one value is ever chosen.
 */
export type PaxosRule = 'PROMISE-MONO' | 'ONE-VALUE' | 'P2C' | 'AGREE';

/**
 * A violated rule, the index (from 0) of the event that violates it (`step`), and the indices of the earlier events
 * that show it (`witness`).
 */
export interface Violated {
  readonly ok: false;
  readonly violated: PaxosRule;
  readonly step: number;
  readonly witness: readonly number[];
}

export type TraceVerdict = { readonly ok: true } | Violated;

/**
 * A ballot's proposal and the acceptors whose promises forced its value. `forcedBy` is empty if no promise reported a
 * value.
 */
export interface Explanation {
  /** Index of the ballot's first accept request in the history. */
  readonly step: number;
  readonly n: BallotNumber;
  readonly v: Value;
  readonly forcedBy: readonly NodeId[];
}

/** A model's state: frozen plain data. Treat its fields as opaque. */
export type ModelState = Readonly<Record<string, unknown>>;

/** A possible event of ballot `n`: frozen plain data. Treat its other fields as opaque. */
export interface ModelEvent {
  readonly n: BallotNumber;
  readonly [more: string]: unknown;
}

/** The result of applying an event to a state. */
export interface ModelStep {
  readonly state: ModelState;
  /** The events to append to the history, in order. Usually one or none. */
  readonly happened: readonly PaxosEvent[];
}

/**
 * A protocol as a state machine to explore. Its functions are pure: the same state and event give the same result.
 * Messages may be delayed, duplicated or lost.
 */
export interface PaxosModel {
  readonly acceptors: readonly NodeId[];
  readonly start: ModelState;
  /** Returns the events that are possible in `state`, including those of ballots outside the scope. */
  events(state: ModelState): readonly ModelEvent[];
  /** Applies `event`, which must be one of `events(state)`. */
  step(state: ModelState, event: ModelEvent): ModelStep;
}

/** The bounds of a search. */
export interface Scope {
  /** Explore only events of ballots 1 to `ballots`. */
  readonly ballots: number;
  /**
   * The maximum number of calls to `step`; the next call throws. This is ample for a search that explores no state
   * twice.
   */
  readonly stepsMax: number;
}

export interface SearchResult {
  /** Number of distinct states visited. */
  readonly states: number;
  /** Number of visited states in which a value had been chosen. */
  readonly statesWithChoice: number;
  /** Events that lead from the start to a broken rule, in order; null if there are none within the scope. */
  readonly counterexample: { readonly violated: PaxosRule; readonly events: readonly ModelEvent[] } | null;
}

/** Task 13: pure functions that check a history, explore all runs of a model, and explain why a value was proposed. */
export interface SafetyPart {
  checkTrace(trace: PaxosTrace): TraceVerdict;
  explore(model: PaxosModel, scope: Scope): SearchResult;
  explain(trace: PaxosTrace): readonly Explanation[];
}
