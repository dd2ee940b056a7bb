/** Name of a server, `S1`, `S2`, ..., or of a client, `C1`, `C2`, ... */
export type NodeId = string;

export function isClient(id: NodeId): boolean {
  return id.startsWith('C');
}

/** Virtual time in whole milliseconds since the run began. */
export type Milliseconds = number;

/** A message between servers: plain data with its kind in `type`. */
export interface Message {
  readonly type: string;
}

/** A message that may be written as an object literal with fields of its own. */
type OutgoingMessage = Message | (Message & Readonly<Record<string, unknown>>);

export function isMessage(value: unknown): value is Message {
  return typeof value === 'object' && value !== null && typeof (value as { type?: unknown }).type === 'string';
}

/** Identifies the current request, so that it can be answered later. */
export type RequestId = number;

/**
 * A node's only interface to the outside world. Calls are recorded in order as the step's effects. An effect that
 * follows `persist()` is emitted only after that write has reached the disk.
 */
export interface Context {
  /** This server. */
  readonly id: NodeId;
  /** The other servers; for a client, all servers. */
  readonly peers: readonly NodeId[];
  /** The request that this handler is answering; undefined for timers, replies and starts. */
  readonly request: RequestId | undefined;
  /** The persistent fields as they are on this server's disk now; read-only. */
  readonly disk: Readonly<Record<string, unknown>>;

  /** Sends a request. Its reply, if one comes, is a later event. The message is copied. */
  send(to: NodeId, message: OutgoingMessage): void;
  /**
   * Sends a request and resolves with its reply. Rejects with `RpcTimeout` if none arrives within `timeoutMs` of
   * virtual time (default 1,000).
   */
  rpc(to: NodeId, message: OutgoingMessage, timeoutMs?: Milliseconds): Promise<unknown>;
  /**
   * Answers the current request, or the one named by `request`. Returning a value from a
   * handler does the same at its end.
   */
  reply(response: unknown, request?: RequestId): void;
  /**
   * Writes the persistent fields to disk as they are at this moment. Effects made
   * afterwards wait for the write; the promise resolves when it is done.
   */
  persist(): Promise<void>;
  /** Resolves after `ms` of virtual time. */
  after(ms: Milliseconds): Promise<void>;
  /** Resolves after the time that the state machine takes to execute one command, as set by the scenario. */
  work(): Promise<void>;
  /**
   * Runs `task` under this server's mutex, which is held until the task's promise settles. Only handlers that also call
   * `runExclusive` wait for it.
   */
  runExclusive<T>(task: () => T | Promise<T>): Promise<T>;
  /** Fires a timer event named `name` after `afterMs`. Setting a pending timer again reschedules it. */
  setTimer(name: string, afterMs: Milliseconds): void;
  cancelTimer(name: string): void;
  /** This server's clock, in virtual milliseconds. */
  now(): Milliseconds;
  /** A random number, 0 <= r < 1, drawn from this server's own seeded stream. */
  random(): number;
  /** Records that an entry was applied to the state machine, with its result. */
  apply(index: number, entry: unknown, result: unknown): void;
  /** Records that a value was irrevocably decided. */
  decide(value: unknown): void;
}

/** An input to a node. `start` comes first, and again after each restart; `durable` reports a completed write. */
export type NodeEvent =
  | { readonly kind: 'start' }
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: Message }
  | { readonly kind: 'reply'; readonly from: NodeId; readonly request: Message; readonly reply: unknown }
  | { readonly kind: 'timer'; readonly name: string }
  | { readonly kind: 'client'; readonly message: unknown }
  | { readonly kind: 'durable' };

/**
 * A node as a deterministic state machine: `step(event) -> effects`. The harness supplies time, randomness, the network
 * and the disk.
 */
export interface NodeProgram<State extends object> {
  /**
   * Returns a node's state before its disk is loaded. `incarnation` counts its crashes (default 0), so that a node without
   * a disk can tell a restart from its first start.
   */
  readonly fresh: (id: NodeId, peers: readonly NodeId[], incarnation?: number) => State;
  /** The fields that `persist()` writes. Only these survive a restart. */
  readonly durable: readonly string[];
  /** Called after every step, once its promise callbacks have run. `before` is the state at the start of the step. */
  readonly afterStep?: (state: State, before: Readonly<State>, context: Context) => unknown;
  /** Returns a fingerprint of the replicated state, for comparing servers. */
  readonly digest?: (state: Readonly<State>) => string | undefined;
  /** Whether any handler receives this timer. A failing test reports a timer that no handler receives. */
  readonly handlesTimer?: (name: string, node: NodeId) => boolean;
  /**
   * Handles one event by mutating `state` and calling the context. For a `message` or `client` event, the returned (or
   * resolved) value is sent as the reply, unless it is undefined.
   */
  readonly step: (state: State, event: NodeEvent, context: Context) => unknown;
}

/** An RPC got no reply in time. Whether the other server acted on it is unknown. */
export class RpcTimeout extends Error {
  constructor(to: NodeId, type: string, timeoutMs: Milliseconds) {
    super(`${to} did not reply to ${type} within ${timeoutMs} ms`);
    this.name = 'RpcTimeout';
  }
}

/** Thrown by a function that the learner has not implemented yet. `part` is the function's name. */
export class NotWrittenYet extends Error {
  readonly part: string;

  constructor(part: string) {
    super(`${part} is not written yet`);
    this.name = 'NotWrittenYet';
    this.part = part;
  }
}

/** Placeholder for a function body that you still have to write. Always throws. */
export function notWritten(part: string): never {
  throw new NotWrittenYet(part);
}
