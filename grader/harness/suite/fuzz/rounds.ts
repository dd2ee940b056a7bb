import type { ObservedRun } from '../../cluster/reactions.ts';
import type { Held, RoundEnd } from '../../cluster/search/search-target.ts';
import type { NodeId } from '../../node/node.ts';
import type { Rule } from '../../trace/checker.ts';

/** Adapts the search to a protocol: how its rounds end, which servers make a quorum, and what its requests look like. */
export interface Rounds {
  readonly name: 'term' | 'ballot' | 'view' | 'height' | 'request';
  readonly endedBy: RoundEnd;
  /** Leave out `timer` if a correct design may rely on a lease. */
  readonly holds: readonly Held[];
  /** Selects the servers that run the protocol. Defaults to all. */
  readonly participants?: (servers: readonly NodeId[]) => readonly NodeId[];
  /** Whether these correct servers can make progress by themselves. Defaults to a majority if rounds end by `partition`, and otherwise to all. */
  readonly isQuorum?: (group: readonly NodeId[], run: ObservedRun) => boolean;
  /** Set if a client node's message may arrive again much later. */
  readonly repeatsRequests?: boolean;
  /**
   * Builds a write that goes straight to the leader, beside the requests of the scenario's client nodes. Each must make
   * a new entry. It defaults to the workload's command if there are no client nodes.
   */
  readonly directRequest?: (count: number) => unknown;
  /** With `retries`: reads of what direct requests wrote. */
  readonly directRead?: {
    /** Builds the `count`th read, of the direct request with the number `write`. */
    readonly request: (write: number, count: number) => unknown;
    /** The checker of its result. */
    readonly checker: string;
    /** If set, a quorum must also answer a read. */
    readonly isResult?: (reply: unknown) => boolean;
  };
  /** Set if servers take requests only as messages. They then come from this client node, which gets no replies to them. */
  readonly directSender?: NodeId;
  /** Set if direct requests have ids. A quorum must then give each of them a result, if it is retried. */
  readonly retries?: { readonly isResult: (reply: unknown) => boolean; readonly rule: Rule };
  /** After `count` of these writes, every design has taken a snapshot. */
  readonly filler?: { readonly count: number; readonly request: (count: number) => unknown };
}
