import type { Message, Milliseconds, NodeId } from '../../harness/node/node.ts';

/** A stack is a complete replicated-log implementation: Raft from tasks 1 to 10, or Multi-Paxos from task 14. */
export const stacks = ['raft', 'multi-paxos'] as const;
export type Stack = (typeof stacks)[number];

/** Client requests made before the leader fails. */
export interface Workload {
  /** Number of entries that clients submit to the current leader, one after another. 1 to 60. */
  readonly entries: number;
  /** Virtual milliseconds between requests. 10 to 500. */
  readonly everyMs: Milliseconds;
}

/** The faults injected into a run. */
export interface Faults {
  /** Probability that a message between servers gets lost, 0 to 0.3. */
  readonly loss: number;
  /** Number of entries submitted to the leader while it can send but not receive, just before it crashes. 0 to 20. */
  readonly uncommitted: number;
}

/** Settings shared by all servers of a run, in either stack. */
export interface Tuning {
  /** Client commands per entry, 1 to 16. */
  readonly batch: number;
  /** Multiplier for the default timeouts (heartbeats every 50 ms, elections after 150 to 300 ms). 0.5 to 4. */
  readonly patience: number;
  /** Mean one-way message delay, 2 to 30 ms. Each delay is 0.5 to 1.5 times this value. */
  readonly delayMs: Milliseconds;
  /** Maximum duration of a disk write, 0 to 30 ms. */
  readonly writeMs: Milliseconds;
}

export const usualTuning: Tuning = Object.freeze({ batch: 1, patience: 1, delayMs: 10, writeMs: 2 });

/** The parameters that fully determine a run. */
export interface RunSpec {
  readonly stack: Stack;
  /** Number of servers, 3 to 9. */
  readonly n: number;
  readonly workload: Workload;
  readonly faults: Faults;
  readonly tuning: Tuning;
  readonly seed: number;
}

/** The argument of `lab.run`. Omitted tuning fields default to `usualTuning`. */
export type RunRequest = Omit<RunSpec, 'tuning'> & { readonly tuning?: Partial<Tuning> };

/** The simulator passed to task 15's `runComparison`, which compares the two stacks. */
export interface Lab {
  /** Simulates one stack with one seed. Equal requests return equal traces. Calls may overlap. */
  run(request: RunRequest): Promise<RunTrace>;
}

/** A server sent a request or reply to another server. It may or may not have arrived. */
export interface Sent {
  readonly kind: 'sent';
  readonly at: Milliseconds;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The payload. A reply may have no `type`. */
  readonly message: unknown;
  /** For a reply, the request that it answers. */
  readonly request?: Message;
  /** Size of `message` as UTF-8 JSON. */
  readonly bytes: number;
}

/** An event of a run. Times are virtual milliseconds. */
export type LabEvent =
  /** A client submits an entry containing `commands` commands. Entries are numbered from 1 in submission order. */
  | {
      readonly kind: 'asked';
      readonly at: Milliseconds;
      readonly node: NodeId;
      readonly entry: number;
      readonly commands: number;
    }
  /** A server replies to the client. `ok` means that the entry is committed and applied. */
  | {
      readonly kind: 'answered';
      readonly at: Milliseconds;
      readonly node: NodeId;
      readonly entry: number;
      readonly ok: boolean;
    }
  | Sent
  /**
   * A server handles an event. `name` is the type of the message, the type of the request replied to, or the timer's
   * name.
   */
  | {
      readonly kind: 'handled';
      readonly at: Milliseconds;
      readonly node: NodeId;
      readonly what: 'message' | 'reply' | 'timer';
      readonly name: string;
    }
  /** A server becomes leader. */
  | { readonly kind: 'elected'; readonly at: Milliseconds; readonly node: NodeId }
  /** The leader stops receiving messages. */
  | { readonly kind: 'deafened'; readonly at: Milliseconds; readonly node: NodeId }
  /** The leader crashes and stays down. */
  | { readonly kind: 'crashed'; readonly at: Milliseconds; readonly node: NodeId };

/**
 * The events of one run, in order. Clients submit entries to a first leader. That leader stops receiving messages, is
 * given more entries, and crashes. Clients then submit entries to the new leader until one is committed.
 */
export interface RunTrace {
  readonly spec: RunSpec;
  readonly servers: readonly NodeId[];
  /** Mean round-trip time: 2 · delayMs. */
  readonly roundTripMs: Milliseconds;
  /** Names of the fields that a server keeps on disk. */
  readonly durableFields: readonly string[];
  readonly events: readonly LabEvent[];
}
