import type { ForgeryOptions } from '../adversary/forger.ts';
import type { RequestsAfter } from '../cluster/next-steps.ts';
import type { ProtocolView } from '../cluster/scenario.ts';
import type { Behaviour } from '../node/behaviour.ts';
import type { NodeId, NodeProgram } from '../node/node.ts';
import type { LiveNodes, Obstacle } from './obstacle.ts';
import type { RunSetup } from './run-setup.ts';

/** A module's exports, not yet checked against a task's contract. */
export type LoadedModule = Readonly<Record<string, unknown>>;

/** Modules by part name. A part is the module that one task implements. */
export type Parts = Readonly<Record<string, LoadedModule>>;

/**
 * Assembles one kind of node from the parts that tasks implement.
 *
 * If handlers receive messages but no replies, call `sendRepliesAsMessages` in the node, and pass `isMessage` to
 * `fixtureProgram`. A node without a disk can recognize a restart by the third argument of `fresh`, as in
 * `protocols/viewstamped`.
 */
export interface NodeFactory<NodeParts = Parts, Module = LoadedModule> {
  /** Maps each of this factory's parts to the folder name of its task, in task order. */
  readonly tasks: Readonly<Record<string, string>>;
  /** Set on the one factory that also serves parts of no protocol, such as those that `grade dev new` creates. */
  readonly isDefault?: true;
  /** Lists all parts of the node in which `part` is tested. Some may belong to other protocols. */
  readonly partsWith: (part: string) => readonly string[];
  /** Assembles a node. `stack` selects the kind of node if the parts can form several. */
  readonly programOf: (parts: NodeParts, stack?: string) => NodeProgram<object>;
  /** Builds the fixture for table-driven tests: a single node that only runs the functions that a test case calls. */
  readonly benchOf: (module: Module, parts: NodeParts) => NodeProgram<object>;
  /**
   * Groups of functions that share an implementation-defined data format. The search for a faulty function replaces a
   * group with the reference solution's only as a whole.
   */
  readonly together?: readonly (readonly string[])[];
  /**
   * Set if the submission is a whole node of its own design. The reference then never stands in for any of its
   * functions, and no function or line is blamed by experiment.
   */
  readonly isWholeNode?: true;
  /** By part, the limits on how its functions return. */
  readonly returnRules?: Readonly<Record<string, ReturnRules>>;
  /** Whether the node's supplied code handles this timer. If omitted, no timer is reported as unhandled. */
  readonly isNodeTimer?: (name: string, node: NodeId) => boolean;
  /** Returns the part whose `onTimer` receives a node's other timers. */
  readonly timerPart?: (node: NodeId) => string;
  /** How Byzantine nodes forge and sign this protocol's messages. */
  readonly shell?: ForgeryOptions;
  /** Makes a program Byzantine, if the default wrapper configured by `shell` is not enough. */
  readonly shelled?: (
    program: NodeProgram<object>,
    behaviour: Behaviour,
    parts: NodeParts,
    stack?: string,
  ) => NodeProgram<object>;
  /** Builds a model for the submission to search, from a plain-data description. Calls `onStep` on each transition. */
  readonly modelOf?: (model: object, program: NodeProgram<object>, onStep: () => void) => unknown;
  /** Lets the simulator inspect node states, for example to find the leader. */
  readonly view: ProtocolView;
  /** Returns the cluster setup for `grade play`, or null if the part doesn't support manual play. */
  readonly byHand?: (part: string) => ManualPlaySetup | null;
}

/** Lists of function names. A function that a table calls without a state is never allowed to return a promise. */
export interface ReturnRules {
  /** The node needs the result at once, so returning a promise to it is an error. */
  readonly synchronous?: readonly string[];
  /**
   * The contract declares these synchronous, but an async version may work. A failing test reports such a function
   * only if it was suspended, or if its caller didn't await its result.
   */
  readonly declaredSynchronous?: readonly string[];
  /** The node ignores the result. If a test fails after one of these has returned a message, the failure says so. */
  readonly resultIgnored?: readonly string[];
}

export interface ManualPlaySetup {
  readonly servers: number;
  /** The lowest value of `--servers`. Defaults to 1. */
  readonly serversMin?: number;
  /** The number of client nodes. Omitted if requests are injected directly into servers. */
  readonly clients?: number;
  /** Returns the client requests that the player can send, given how many were sent before. */
  readonly requests: RequestsAfter;
  /** Names of the checkers that every correct solution satisfies, most specific first. */
  readonly checkers: readonly string[];
  /** Disables crashes, for protocols whose servers have no persistent state to recover from. */
  readonly neverCrashes?: true;
  /** Set if servers only answer clients, as acceptors answer proposers. They have no leader, and no links to each other. */
  readonly hasPassiveServers?: true;
  /** Returns the disks with which a new live run begins. A saved run records them, so older ones replay as they were. */
  readonly liveStart?: (servers: readonly NodeId[]) => RunSetup['start'];
  /** If the servers take turns to propose, returns the next that is up and has not begun its turn. */
  readonly nextProposer?: (states: LiveNodes['states']) => NodeId | undefined;
  /**
   * Says why not even correct code could make progress now. Without it, no fault is named as the reason.
   * `findLostQuorum` in `obstacle.ts` is an example.
   */
  readonly findObstacle?: (cluster: LiveNodes) => Obstacle | undefined;
  /** Set if correct code need not resend a lost message, so that it may stall for good. */
  readonly needsReliableLinks?: true;
}
