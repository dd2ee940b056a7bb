import type { Random } from '../../kernel/random.ts';
import type { Message, NodeId } from '../../node/node.ts';
import type { StateCopy } from '../../trace/events.ts';
import type { ObservedRun, Reaction } from '../reactions.ts';

/** What every design reports about a server. */
export interface ServerReport {
  /** Its term, or another number that rises with each attempt to lead. */
  readonly term: number;
  readonly isLeader: boolean;
  /** Infinity if the server has finished its work. */
  readonly lastApplied: number;
}

/** The leader is cut off or, if messages must not be lost, paused. Without a leader, clients retry or servers decide. */
export type RoundEnd = 'partition' | 'pause' | 'retry' | 'decision';

/** What is held at a server. `incoming` and `outgoing` are its messages and replies. */
export type Held = 'write' | 'execution' | 'timer' | 'incoming' | 'outgoing';

/** A run of a single phase, which is cheap enough for many seeds. `disk` needs `crashes` and `submit`. */
export type SinglePhase = 'vote' | 'disk' | 'lost-election' | 'rivals';

/** All that the search knows about a task. The search always delays and duplicates messages between servers, and pauses servers. */
export interface SearchTarget {
  /**
   * Selects the run. With `roles`, the same servers have the same roles in several rounds. With `return`, a
   * leader loses its requests and leads again. With a kind of event, such events are held across a change of round. By
   * default, groups of servers take turns, which needs leaders and majorities.
   */
  readonly focus?: SinglePhase | 'roles' | 'return' | Held;
  readonly reportOf: (state: StateCopy, server: NodeId) => ServerReport;

  /** Whether the task's fault model also has crashes. */
  readonly crashes: boolean;
  /** Set if the protocol retransmits nothing, so that no message may be lost. */
  readonly isLossless?: boolean;
  /** Whether clients retry, so that it is worth losing the answers to them. */
  readonly retries?: boolean;
  /** Whether servers compact their logs, so that it is worth letting one fall far behind. */
  readonly compacts?: boolean;
  /** Whether a client's message may arrive twice. A duplicate of a refused write could take effect after all. */
  readonly isRepeatable?: (message: Message) => boolean;

  /** How a term, ballot, view or height ends. Defaults to `partition`. */
  readonly endedBy?: RoundEnd;
  /** The servers that run the protocol. Defaults to all. */
  readonly servers?: readonly NodeId[];
  /** The client nodes whose `retry` timer may fire early. */
  readonly clients?: readonly NodeId[];
  /** Whether these servers can make progress by themselves. Defaults to a majority. */
  readonly isQuorum?: (group: readonly NodeId[]) => boolean;

  /** Gives a server some requests. Absent if the cluster takes none. */
  readonly submit?: (server: NodeId, random: Random) => Iterable<Reaction>;
  /** Asks a server for a read whose result is checked. */
  readonly read?: (server: NodeId) => Iterable<Reaction>;
  /** Gives a server the requests that have no result yet, if they may be repeated. */
  readonly resubmit?: (server: NodeId) => Iterable<Reaction>;
  /** Gives a server a part of the writes after which every design has taken a snapshot. There are `parts` of them. */
  readonly filler?: { readonly parts: number; readonly submit: (server: NodeId) => Iterable<Reaction> };
  /** Whether the latest request has its result. Undefined if that can't be seen. */
  readonly isServed?: () => boolean | undefined;
  /** Fails the run unless the members make progress. They are a running quorum on a reliable network, without the others. */
  readonly requireProgress?: (members: readonly NodeId[]) => Iterable<Reaction>;
}

/**
 * A scenario's `search`, as in `whole-raft`'s `hidden/search-scenarios.ts`. Its network and disks are very fast, unless
 * the scenario says otherwise. It never fires a server's timer early.
 */
export type Search = (run: ObservedRun) => SearchTarget;

/** Returns what a server reports now. One that is down leads nothing, and has applied nothing. */
export function currentReport(run: ObservedRun, reportOf: SearchTarget['reportOf'], server: NodeId): ServerReport {
  const state = run.state(server);
  return state ? reportOf(state, server) : { term: 0, isLeader: false, lastApplied: 0 };
}
