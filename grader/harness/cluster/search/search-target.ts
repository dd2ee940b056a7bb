import type { Random } from '../../kernel/random.ts';
import type { Message, NodeId } from '../../node/node.ts';
import type { StateCopy } from '../../trace/events.ts';
import type { ObservedRun, Reaction } from '../reactions.ts';

/** What every design reports about a server. */
export interface ServerReport {
  /** Its term, or another number that rises with each attempt to lead. */
  readonly term: number;
  readonly isLeader: boolean;
  readonly lastApplied: number;
}

/** All that the search knows about a task. The search always delays, drops and duplicates messages between servers, and pauses servers. */
export interface SearchTarget {
  /** Whether the task's fault model also has crashes. */
  readonly crashes: boolean;
  /** Whether clients retry, so that it is worth losing the answers to them. */
  readonly retries?: boolean;
  /** Whether servers compact their logs, so that it is worth letting one fall far behind. */
  readonly compacts?: boolean;
  /** Makes the run a single phase of this kind, which is cheap enough for many seeds. `disk` needs `crashes` and `submit`. */
  readonly focus?: 'vote' | 'disk' | 'lost-election' | 'rivals';
  readonly reportOf: (state: StateCopy, server: NodeId) => ServerReport;
  /** Gives a server some requests. Absent if the cluster takes none. */
  readonly submit?: (server: NodeId, random: Random) => Iterable<Reaction>;
  /** Asks a server for a read whose result is checked. */
  readonly read?: (server: NodeId) => Iterable<Reaction>;
  /** Whether a client's message may arrive twice. A duplicate of a refused write could take effect after all. */
  readonly isRepeatable?: (message: Message) => boolean;
  /** Ends the run. The members are a running majority on a reliable network, and the others are cut off. */
  readonly requireProgress?: (members: readonly NodeId[]) => Iterable<Reaction>;
}

/**
 * A scenario's `search`, as in `whole-raft`'s `hidden/search.ts`. It sets its own delays, and never fires a timer
 * early.
 */
export type Search = (run: ObservedRun) => SearchTarget;
