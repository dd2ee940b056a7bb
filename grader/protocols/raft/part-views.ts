import { wholeLog, type LogAccess } from './log.ts';
import type { AppendEntries } from './messages.ts';
import type { FollowerPart, WholeParts } from './parts.ts';
import type { Index, LogEntry, RaftState } from './state.ts';

/**
 * What the parts of a node see of its state once snapshots cut its log. Whoever wrote a part before task 9 may have written
 * `state.log[index - 1]`, and may call what it keeps in `state.own` as another part calls something else. So every part has an
 * `own` to itself, and for all but task 9's the log begins at entry 1 for ever. Code may hold on to a view as it may to a state.
 */
export class PartViews {
  /** Task 9's accessors, for whoever has any view of a state. */
  readonly log: LogAccess;
  readonly #given: LogAccess;

  constructor(log: LogAccess) {
    const seen = seenBy('snapshots', log, Object.keys(wholeLog));
    this.log = {
      ...seen,
      termAt: (state, index) => (isTold(state, index) ? wholeLog : seen).termAt(state, index),
      entriesFrom: (state, index) => (isTold(state, index) ? wholeLog : seen).entriesFrom(state, index),
      append: (state, ...rest) => seen.append(withNewLog(state), ...rest),
      truncateFrom: (state, ...rest) => seen.truncateFrom(withNewLog(state), ...rest),
    };
    this.#given = log;
  }

  /** To be called in each step before any part is: a state may be another object than in the step before. */
  know(state: RaftState): void {
    if (Shared.in(state)) return;
    new Shared(state, new SharedState(state, state.log, this.#given));
    Object.defineProperty(state, 'log', logAsItIs);
  }

  /** An equal state that is known from its beginning. V8 makes a slow dictionary of one whose field becomes an accessor later. */
  knownLike(fresh: RaftState): RaftState {
    const state = {} as RaftState;
    for (const [field, value] of Object.entries(fresh)) {
      Object.defineProperty(
        state,
        field,
        field === 'log' ? logAsItIs : { value, writable: true, enumerable: true, configurable: true },
      );
    }
    new Shared(state, new SharedState(state, fresh.log, this.#given));
    return state;
  }

  /** The parts, each of which gets its own view in the place of a state or of another part's view. */
  of(parts: WholeParts): WholeParts {
    const names = Object.keys(parts) as PartName[];
    const seeing = Object.fromEntries(
      names.flatMap((name) => (parts[name] ? [[name, seenBy(name, parts[name])]] : [])),
    ) as unknown as WholeParts;
    return { ...seeing, follower: keepingOpen(seeing.follower) };
  }
}

/**
 * A follower may wait before it compares, and meanwhile the log may be cut beyond where its message was trimmed. What is cut off is
 * committed, so the sender has the same: until the message is answered, it tells what stood there.
 */
function keepingOpen(follower: FollowerPart): FollowerPart {
  const onAppendEntries: FollowerPart['onAppendEntries'] = (state, message, ctx) => {
    const close = Shared.behind(state).open(message);
    const send = ctx.reply.bind(ctx);
    ctx.reply = (...reply) => {
      close();
      send(...reply);
    };
    const closeBy = (reply: unknown): void => (reply === undefined ? undefined : close());
    const reply = follower.onAppendEntries(state, message, ctx);
    if (reply instanceof Promise) reply.then(closeBy, close);
    else closeBy(reply);
    return reply;
  };
  return { ...follower, onAppendEntries };
}

function isTold(state: RaftState, index: Index): boolean {
  const shared = Shared.in(state);
  return shared?.told(index) !== undefined && state === shared.viewOf('follower');
}

/** Before task 9 a change of the log makes a new array, and code may tell by that whether it has to write. Task 9's accessors may change theirs in place. */
function withNewLog<State extends object>(state: State): State {
  const shared = Shared.in(state);
  if (shared && state !== shared.viewOf('snapshots')) shared.log = [...shared.log];
  return state;
}

type PartName = keyof WholeParts;
type Handler = (subject: unknown, ...rest: unknown[]) => unknown;

/** A part is a module, whose names are known; its accessors may be any object, such as a class's. */
function seenBy<Part extends object>(name: PartName, part: Part, keys = Object.keys(part)): Part {
  const seen =
    (handler: Handler): Handler =>
    (subject, ...rest) =>
      handler.call(part, Shared.in(subject)?.viewOf(name) ?? subject, ...rest);
  const entries = keys.map((key) => [key, part[key as keyof Part]] as const);
  return Object.fromEntries(
    entries.map(([key, value]) => [key, typeof value === 'function' ? seen(value as Handler) : value]),
  ) as Part;
}

/** A base class whose constructor hands back the object that it is given. */
const Given = function (object: object): object {
  return object;
} as unknown as new (object: object) => object;

/** Ties a state and each view of it to what they share, by a private field: code neither sees it nor copies it. */
class Shared extends Given {
  readonly #shared: SharedState;

  constructor(object: object, shared: SharedState) {
    super(object);
    this.#shared = shared;
  }

  static in(object: unknown): SharedState | undefined {
    return typeof object === 'object' && object !== null && #shared in object ? object.#shared : undefined;
  }

  static behind(object: object): SharedState {
    return (object as Shared).#shared;
  }
}

/** Each part's `own`, but for the channel's, which is the state's. */
type WithMemories = RaftState & { memories?: Record<string, RaftState['own']> };

/** Stands for an entry that was cut off, of which only its index is known. */
const cutOff: LogEntry = Object.freeze({ term: 0, command: Object.freeze({ op: 'noop' }) });

/** One state, with its log in two arrays: as it is, and from entry 1 on. */
class SharedState {
  readonly state: WithMemories;
  readonly #access: LogAccess;
  readonly #views = new Map<PartName, RaftState>();
  #log: LogEntry[];
  /** Made when somebody looks at it. Until that changes it, it has after `#from` what `#alike` has. */
  #whole: LogEntry[] | undefined;
  #from: Index = 0;
  #alike: readonly LogEntry[] = [];
  /** What the follower has been handed, and hasn't answered yet; and up to where the log was cut then. */
  readonly #open = new Set<{ readonly message: AppendEntries; readonly cut: Index }>();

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
      for (const [field, one] of accessors) Object.defineProperty(view, field, one);
      new Shared(view, this);
      this.#views.set(name, view);
    }
    return view;
  }

  /** Answers with what is to be called when the message has been answered. */
  open(message: AppendEntries): () => void {
    const open = { message, cut: this.state.lastDiscardedIndex };
    this.#open.add(open);
    return () => {
      if (!this.#open.delete(open) || open.cut === this.state.lastDiscardedIndex) return;
      // A copy of the state would know nothing of what it told, and has to behave alike.
      this.#log = this.log;
      this.#whole = undefined;
    };
  }

  /** An entry that was cut off since an open message came, whose sender may still lead. What was cut off before is for task 9 to trim. */
  told(index: Index): LogEntry | undefined {
    const { lastDiscardedIndex, currentTerm } = this.state;
    for (const {
      message: { term, prevLogIndex, prevLogTerm, entries },
      cut,
    } of this.#open) {
      if (cut === lastDiscardedIndex || index < cut || index > lastDiscardedIndex || term < currentTerm) continue;
      const entry = index === prevLogIndex ? { ...cutOff, term: prevLogTerm } : entries[index - prevLogIndex - 1];
      if (entry) return entry;
    }
    return undefined;
  }

  /** The log as it is, with what was done to the whole one. */
  get log(): LogEntry[] {
    if (this.#whole && !isAt(this.#from, this.#whole, this.#alike)) {
      // Where both have been changed, the whole one is an array from before that somebody has held on to.
      const isHeld = this.#from !== this.state.lastDiscardedIndex || !isAt(0, this.#log, this.#alike);
      if (isHeld) this.#whole = undefined;
      else this.#alike = [...(this.#log = this.#whole.slice(this.#from))];
    }
    return this.#log;
  }

  set log(log: LogEntry[]) {
    this.#whole = undefined;
    this.#log = log;
  }

  get wholeLog(): LogEntry[] {
    const { log } = this;
    const from = this.state.lastDiscardedIndex;
    if (from === 0) return log;
    if (!this.#whole || this.#from !== from || !isAt(0, log, this.#alike)) {
      const last = this.told(from) ?? { ...cutOff, term: this.#access.termAt(this.state, from) ?? 0 };
      this.#whole = [...Array.from({ length: from - 1 }, (_, i) => this.told(i + 1) ?? cutOff), last, ...log];
      this.#from = from;
      this.#alike = [...log];
    }
    return this.#whole;
  }

  set wholeLog(log: LogEntry[]) {
    if (this.wholeLog === this.#log) this.#log = log;
    else this.#whole = log;
  }
}

/** Whether an array has these entries from a place on, and no others. */
function isAt(from: number, log: readonly LogEntry[], entries: readonly LogEntry[]): boolean {
  if (log.length !== from + entries.length) return false;
  for (let i = 0; i < entries.length; i++) if (log[from + i] !== entries[i]) return false;
  return true;
}

// Accessors are made once for all states, which is much faster than for each.

type Accessor = PropertyDescriptor & ThisType<object>;

function accessor(get: (shared: SharedState) => unknown, set: (shared: SharedState, value: never) => void): Accessor {
  return {
    get() {
      return get(Shared.behind(this));
    },
    set(value: never) {
      set(Shared.behind(this), value);
    },
    enumerable: true,
    configurable: true,
  };
}

const logAsItIs = accessor(
  (shared) => shared.log,
  (shared, log) => (shared.log = log),
);

const uncut = {
  log: accessor(
    (shared) => shared.wholeLog,
    (shared, log) => (shared.wholeLog = log),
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

const passing = new Map<string, Accessor>();

function pass(field: string): Accessor {
  const known =
    passing.get(field) ??
    accessor(
      ({ state }) => state[field as keyof RaftState],
      ({ state }, value) => (state[field as keyof RaftState] = value),
    );
  passing.set(field, known);
  return known;
}

function memoryOf(name: PartName): Accessor {
  return accessor(
    ({ state }) => ((state.memories ??= {})[name] ??= {}),
    ({ state }, own) => ((state.memories ??= {})[name] = own),
  );
}

interface Shape {
  /** Its own: V8 makes slow dictionaries of objects that have one prototype and different accessors of the same name. */
  readonly prototype: object;
  readonly accessors: readonly (readonly [string, Accessor])[];
}

const shapes = new Map<string, Shape>();

/** What a part's view of such a state is made of. */
function shapeFor(name: PartName, state: RaftState): Shape {
  const fields = Object.keys(state);
  const key = `${name} ${fields.join(' ')}`;
  let shape = shapes.get(key);
  if (!shape) {
    const accessors = {
      ...Object.fromEntries(fields.map((field) => [field, pass(field)])),
      ...(name !== 'channel' && { own: memoryOf(name) }),
      ...(name !== 'snapshots' && uncut),
    };
    shape = { prototype: new Proxy(Object.prototype, anyField), accessors: Object.entries(accessors) };
    shapes.set(key, shape);
  }
  return shape;
}

/** A field that a part adds to its view is the state's: this may be copied, and then only the copy lives on. */
const anyField: ProxyHandler<object> = {
  set(_target, field, value, view: object) {
    Object.defineProperty(view, field, pass(String(field)));
    return Reflect.set(view, field, value);
  },
};
