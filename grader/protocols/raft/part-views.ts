import { uncompactedLog, type LogAccess } from './log.ts';
import type { AppendEntries } from './messages.ts';
import type { FollowerPart, WholeParts } from './parts.ts';
import type { Index, LogEntry, RaftState } from './state.ts';

/**
 * Gives each part (the module that one task implements) its own view of a node's state: an object that forwards reads
 * and writes to that state. This keeps parts written before task 9 working after log compaction. Such a part may read
 * `state.log[index - 1]`, or use the same keys as another part in the scratch storage `state.own`. Each view therefore
 * has a private `own`, and in all views except task 9's the log starts at entry 1. A view stays valid as long as its
 * state does.
 */
export class PartViews {
  /** Task 9's log accessors, wrapped to accept any view. */
  readonly log: LogAccess;
  readonly #logAccess: LogAccess;

  constructor(log: LogAccess) {
    const wrapped = bindToView('snapshots', log, Object.keys(uncompactedLog));
    this.log = {
      ...wrapped,
      termAt: (state, index) => (isRecoverable(state, index) ? uncompactedLog : wrapped).termAt(state, index),
      entriesFrom: (state, index) => {
        const entries = (isRecoverable(state, index) ? uncompactedLog : wrapped).entriesFrom(state, index);
        // Task 9 may return `state.log` itself, and the caller may change the result.
        return Array.isArray(entries) ? entries.slice() : entries;
      },
      append: (state, ...rest) => wrapped.append(withNewLog(state), ...rest),
      truncateFrom: (state, ...rest) => wrapped.truncateFrom(withNewLog(state), ...rest),
    };
    this.#logAccess = log;
  }

  /**
   * Enables views of `state`. Call it in every step before any part runs, because the state object may be replaced
   * between steps.
   */
  attach(state: RaftState): void {
    if (StateLink.find(state)) return;
    new StateLink(state, new SharedState(state, state.log, this.#logAccess));
    Object.defineProperty(state, 'log', compactedLogAccessor);
  }

  /**
   * Returns a copy of `fresh` that is already attached. Faster than `attach`: V8 switches an object to dictionary mode
   * when a field later becomes an accessor.
   */
  createAttachedCopy(fresh: RaftState): RaftState {
    const state = {} as RaftState;
    for (const [field, value] of Object.entries(fresh)) {
      Object.defineProperty(
        state,
        field,
        field === 'log' ? compactedLogAccessor : { value, writable: true, enumerable: true, configurable: true },
      );
    }
    new StateLink(state, new SharedState(state, fresh.log, this.#logAccess));
    return state;
  }

  /** Wraps the parts so that each receives its own view in place of the state or another part's view. */
  wrapParts(parts: WholeParts): WholeParts {
    const names = Object.keys(parts) as PartName[];
    const wrappedParts = Object.fromEntries(
      names.flatMap((name) => (parts[name] ? [[name, bindToView(name, parts[name])]] : [])),
    ) as unknown as WholeParts;
    return { ...wrappedParts, follower: trackPendingAppends(wrappedParts.follower) };
  }
}

/**
 * Tracks each AppendEntries until the follower replies. The follower may await before its consistency check, and
 * compaction may meanwhile discard entries that the check needs. Those entries are committed, so they equal the
 * leader's and can be recovered from the message.
 */
function trackPendingAppends(follower: FollowerPart): FollowerPart {
  const onAppendEntries: FollowerPart['onAppendEntries'] = (state, message, ctx) => {
    const close = StateLink.get(state).addPending(message);
    const send = ctx.reply.bind(ctx);
    ctx.reply = (...reply) => {
      close();
      send(...reply);
    };
    const closeIfReplied = (reply: unknown): void => (reply === undefined ? undefined : close());
    const reply = follower.onAppendEntries(state, message, ctx);
    if (reply instanceof Promise) reply.then(closeIfReplied, close);
    else closeIfReplied(reply);
    return reply;
  };
  return { ...follower, onAppendEntries };
}

function isRecoverable(state: RaftState, index: Index): boolean {
  const shared = StateLink.find(state);
  return shared?.recoverEntry(index) !== undefined && state === shared.viewOf('follower');
}

/**
 * Copies the log before a part other than task 9's changes it. Earlier parts may detect changes by array identity, but
 * task 9's accessors may mutate in place.
 */
function withNewLog<State extends object>(state: State): State {
  const shared = StateLink.find(state);
  if (shared && state !== shared.viewOf('snapshots')) shared.log = [...shared.log];
  return state;
}

type PartName = keyof WholeParts;
type Handler = (subject: unknown, ...rest: unknown[]) => unknown;

/**
 * Wraps the functions of `part` to receive the view of part `name`. Pass `keys` if the functions may not be enumerable,
 * as in a class instance.
 */
function bindToView<Part extends object>(name: PartName, part: Part, keys = Object.keys(part)): Part {
  const wrapped =
    (handler: Handler): Handler =>
    (subject, ...rest) =>
      handler.call(part, StateLink.find(subject)?.viewOf(name) ?? subject, ...rest);
  const entries = keys.map((key) => [key, part[key as keyof Part]] as const);
  return Object.fromEntries(
    entries.map(([key, value]) => [key, typeof value === 'function' ? wrapped(value as Handler) : value]),
  ) as Part;
}

/**
 * A base class whose constructor returns its argument, so that a subclass can add private fields to an existing object.
 */
const ReturnsArgument = function (object: object): object {
  return object;
} as unknown as new (object: object) => object;

/**
 * Links a state or a view to its `SharedState` through a private field, which submitted code can neither see nor copy.
 */
class StateLink extends ReturnsArgument {
  readonly #shared: SharedState;

  constructor(object: object, shared: SharedState) {
    super(object);
    this.#shared = shared;
  }

  static find(object: unknown): SharedState | undefined {
    return typeof object === 'object' && object !== null && #shared in object ? object.#shared : undefined;
  }

  static get(object: object): SharedState {
    return (object as StateLink).#shared;
  }
}

/** `memories` stores each part's private `own`. The apply channel uses `state.own` itself. */
type StateWithPartData = RaftState & { memories?: Record<string, RaftState['own']> };

/** Placeholder for a discarded entry. */
const placeholderEntry: LogEntry = Object.freeze({ term: 0, command: Object.freeze({ op: 'noop' }) });

/**
 * The data behind all views of one state. Keeps two arrays in sync: the real, compacted log, and a log padded with
 * placeholders to start at entry 1.
 */
class SharedState {
  readonly state: StateWithPartData;
  readonly #access: LogAccess;
  readonly #views = new Map<PartName, RaftState>();
  #log: LogEntry[];
  /**
   * The padded log, built lazily: `#paddingLength` placeholders followed by `#lastSyncedLog`, unless a part has since
   * modified it.
   */
  #padded: LogEntry[] | undefined;
  #paddingLength: Index = 0;
  #lastSyncedLog: readonly LogEntry[] = [];
  /** AppendEntries messages that the follower has not replied to yet. */
  readonly #pending = new Set<{ readonly message: AppendEntries; readonly lastDiscardedAtArrival: Index }>();

  constructor(state: RaftState, log: LogEntry[], access: LogAccess) {
    this.state = state;
    this.#access = access;
    this.#log = log;
  }

  viewOf(name: PartName): RaftState {
    let view = this.#views.get(name);
    if (!view) {
      const { prototype, accessors } = shapeFor(name, this.state);
      view = Object.create(prototype) as RaftState;
      for (const [field, descriptor] of accessors) Object.defineProperty(view, field, descriptor);
      new StateLink(view, this);
      this.#views.set(name, view);
    }
    return view;
  }

  /** Records a message as pending. Call the returned function once it has been answered. */
  addPending(message: AppendEntries): () => void {
    const pending = { message, lastDiscardedAtArrival: this.state.lastDiscardedIndex };
    this.#pending.add(pending);
    return () => {
      if (!this.#pending.delete(pending) || pending.lastDiscardedAtArrival === this.state.lastDiscardedIndex) return;
      // Drop the entries recovered from the message: a copy of the state would lack them, and must behave the same.
      this.#log = this.log;
      this.#padded = undefined;
    };
  }

  /**
   * Recovers an entry that was discarded while a message was pending, unless the message is from an older term. Task
   * 9's `trim` must handle entries discarded before the message arrived.
   */
  recoverEntry(index: Index): LogEntry | undefined {
    const { lastDiscardedIndex, currentTerm } = this.state;
    for (const {
      message: { term, prevLogIndex, prevLogTerm, entries },
      lastDiscardedAtArrival,
    } of this.#pending) {
      if (
        lastDiscardedAtArrival === lastDiscardedIndex ||
        index < lastDiscardedAtArrival ||
        index > lastDiscardedIndex ||
        term < currentTerm
      )
        continue;
      const entry =
        index === prevLogIndex ? { ...placeholderEntry, term: prevLogTerm } : entries[index - prevLogIndex - 1];
      if (entry) return entry;
    }
    return undefined;
  }

  /** The compacted log, updated with any changes made to the padded log. */
  get log(): LogEntry[] {
    if (this.#padded && !hasSuffixAt(this.#paddingLength, this.#padded, this.#lastSyncedLog)) {
      // If both arrays changed, the padded one was modified through a stale reference and is dropped.
      const isStale =
        this.#paddingLength !== this.state.lastDiscardedIndex || !hasSuffixAt(0, this.#log, this.#lastSyncedLog);
      if (isStale) this.#padded = undefined;
      else this.#lastSyncedLog = [...(this.#log = this.#padded.slice(this.#paddingLength))];
    }
    return this.#log;
  }

  set log(log: LogEntry[]) {
    this.#padded = undefined;
    this.#log = log;
  }

  get paddedLog(): LogEntry[] {
    const { log } = this;
    const from = this.state.lastDiscardedIndex;
    if (from === 0) return log;
    if (!this.#padded || this.#paddingLength !== from || !hasSuffixAt(0, log, this.#lastSyncedLog)) {
      const last = this.recoverEntry(from) ?? { ...placeholderEntry, term: this.#access.termAt(this.state, from) ?? 0 };
      this.#padded = [
        ...Array.from({ length: from - 1 }, (_, i) => this.recoverEntry(i + 1) ?? placeholderEntry),
        last,
        ...log,
      ];
      this.#paddingLength = from;
      this.#lastSyncedLog = [...log];
    }
    return this.#padded;
  }

  set paddedLog(log: LogEntry[]) {
    if (this.paddedLog === this.#log) this.#log = log;
    else this.#padded = log;
  }
}

/** Whether `log.slice(from)` consists of exactly these entry objects. */
function hasSuffixAt(from: number, log: readonly LogEntry[], entries: readonly LogEntry[]): boolean {
  if (log.length !== from + entries.length) return false;
  for (let i = 0; i < entries.length; i++) if (log[from + i] !== entries[i]) return false;
  return true;
}

// Accessors are shared between states, which is much faster than creating them for each.

type Accessor = PropertyDescriptor & ThisType<object>;

function accessor(get: (shared: SharedState) => unknown, set: (shared: SharedState, value: never) => void): Accessor {
  return {
    get() {
      return get(StateLink.get(this));
    },
    set(value: never) {
      set(StateLink.get(this), value);
    },
    enumerable: true,
    configurable: true,
  };
}

const compactedLogAccessor = accessor(
  (shared) => shared.log,
  (shared, log) => (shared.log = log),
);

const uncompactedAccessors = {
  log: accessor(
    (shared) => shared.paddedLog,
    (shared, log) => (shared.paddedLog = log),
  ),
  lastDiscardedIndex: accessor(
    () => 0,
    () => undefined,
  ),
  snapshot: accessor(
    () => null,
    () => undefined,
  ),
};

const forwardingAccessors = new Map<string, Accessor>();

function forwardField(field: string): Accessor {
  const cached =
    forwardingAccessors.get(field) ??
    accessor(
      ({ state }) => state[field as keyof RaftState],
      ({ state }, value) => (state[field as keyof RaftState] = value),
    );
  forwardingAccessors.set(field, cached);
  return cached;
}

function privateOwnAccessor(name: PartName): Accessor {
  return accessor(
    ({ state }) => ((state.memories ??= {})[name] ??= {}),
    ({ state }, own) => ((state.memories ??= {})[name] = own),
  );
}

interface Shape {
  /**
   * One prototype per shape: V8 uses slow dictionary mode for objects that share a prototype but have different
   * accessors of the same name.
   */
  readonly prototype: object;
  readonly accessors: readonly (readonly [string, Accessor])[];
}

const shapes = new Map<string, Shape>();

/** Returns the cached prototype and accessors for a part's view of a state with these fields. */
function shapeFor(name: PartName, state: RaftState): Shape {
  const fields = Object.keys(state);
  const key = `${name} ${fields.join(' ')}`;
  let shape = shapes.get(key);
  if (!shape) {
    const accessors = {
      ...Object.fromEntries(fields.map((field) => [field, forwardField(field)])),
      ...(name !== 'channel' && { own: privateOwnAccessor(name) }),
      ...(name !== 'snapshots' && uncompactedAccessors),
    };
    shape = { prototype: new Proxy(Object.prototype, forwardNewFields), accessors: Object.entries(accessors) };
    shapes.set(key, shape);
  }
  return shape;
}

/** Stores a field added to a view on the state itself, so that it survives when the state is copied. */
const forwardNewFields: ProxyHandler<object> = {
  set(_target, field, value, view: object) {
    Object.defineProperty(view, field, forwardField(String(field)));
    return Reflect.set(view, field, value);
  },
};
