import type { HostedNode, OpenNode, StepInput } from '../../harness/cluster/hosted-node.ts';
import { clientsOf, serversOf } from '../../harness/cluster/run-conditions.ts';
import type { Exploration } from '../../harness/explore/explore.ts';
import { conditionHolds } from '../../harness/cluster/script-step.ts';
import { budgetsOf, isPossible, type Model, type Possibility, type SetupStep } from '../../harness/explore/model.ts';
import { NodeRun, type CrashPoint, type Rpc, type Sent } from '../../harness/explore/node-run.ts';
import { canonicalText } from '../../harness/kernel/plain.ts';
import { isClient, type Message, type NodeId, type RequestId } from '../../harness/node/node.ts';
import { Broken, type Checker } from '../../harness/trace/checker.ts';
import type { StateCopy, TraceEvent } from '../../harness/trace/events.ts';

/*
 * A simple, slow model checker that serves as a test oracle for the real explorer. It stores whole
 * states, deduplicates them by text, and reruns the node's code for every step.
 */

interface Envelope {
  readonly kind: 'request' | 'reply' | 'client';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: unknown;
  readonly incarnation: number;
  readonly rpc: RequestId | null;
  readonly reply?: unknown;
}

interface Server {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly isUp: boolean;
  readonly state: StateCopy;
  readonly disk: StateCopy;
  readonly timers: readonly string[];
  /**
   * Set while a handler is suspended at an `await`. Promises can't be copied, so the node is rebuilt by replaying
   * `inputs` on an earlier state, `contents`.
   */
  readonly waiting: null | {
    readonly contents: StateCopy;
    readonly inputs: readonly StepInput[];
    readonly actionKeys: readonly string[];
    readonly rpcs: readonly Rpc[];
  };
}

/** A global state of the model. `counts` tracks how often each limited action, such as a crash, has happened. */
interface GlobalState {
  readonly servers: readonly Server[];
  /** In a reordering network, every message that may arrive. Otherwise the messages in flight, oldest first. */
  readonly envelopes: readonly Envelope[];
  readonly checkerStates: readonly unknown[];
  readonly counts: Readonly<Record<string, number>>;
}

/** An event at one server. 'hear' delivers a message. */
type Action =
  | { readonly do: 'start' | 'crash' | 'restart' }
  | { readonly do: 'fire'; readonly timer: string }
  | { readonly do: 'hear'; readonly envelope: Envelope };

/** The result of one action on one server. */
interface Transition {
  readonly after: Server;
  readonly envelopes: readonly Envelope[];
  readonly events: readonly TraceEvent[];
  readonly fails: boolean;
  readonly isCrash: boolean;
}

export interface NaiveResult extends Pick<Exploration, 'verdict' | 'states' | 'depth'> {
  /** The id of the violated rule, or `fault` if the code failed. */
  readonly broken?: string;
}

/** Searches the model breadth-first. `open` creates a node. The verdict is 'cut' if the state limit is reached. */
export async function exploreNaively(model: Model, checkers: readonly Checker[], open: OpenNode): Promise<NaiveResult> {
  return new NaiveExplorer(model, checkers, open).run();
}

class NaiveExplorer {
  readonly #model: Model;
  readonly #checkers: readonly Checker[];
  readonly #open: OpenNode;
  readonly #ids: readonly NodeId[];
  readonly #seen = new Set<string>();
  /** Requests by id, for routing replies. */
  readonly #requests: Envelope[] = [];
  #violatedRule: string | undefined;

  constructor(model: Model, checkers: readonly Checker[], open: OpenNode) {
    this.#model = model;
    this.#checkers = checkers;
    this.#open = open;
    this.#ids = [...serversOf(model), ...clientsOf(model)];
  }

  async run(): Promise<NaiveResult> {
    const first = await this.#initialWorld();
    let depth = 0;
    let level: GlobalState[] = [];
    const add = (world: GlobalState): void => {
      const key = canonicalText(this.#normalize(world));
      if (this.#seen.has(key)) return;
      this.#seen.add(key);
      level.push(world);
    };
    if (this.#violatedRule === undefined) add(first);
    while (level.length > 0 && this.#violatedRule === undefined) {
      const worlds = level;
      level = [];
      for (const world of worlds) {
        if (this.#seen.size >= this.#model.statesMax) return this.#result('cut', depth + 1);
        for (const next of await this.#successors(world)) {
          if (this.#violatedRule !== undefined) return this.#result('violated', depth + 1);
          add(next);
        }
        if (this.#violatedRule !== undefined) return this.#result('violated', depth + 1);
      }
      if (level.length > 0) depth++;
    }
    return this.#result(this.#violatedRule === undefined ? 'complete' : 'violated', depth);
  }

  #result(verdict: NaiveResult['verdict'], depth: number): NaiveResult {
    return {
      verdict,
      states: this.#seen.size,
      depth,
      ...(this.#violatedRule !== undefined && { broken: this.#violatedRule }),
    };
  }

  /** Drops the details that don't distinguish states. */
  #normalize({ servers, envelopes, checkerStates, counts }: GlobalState): unknown {
    const isReordering = this.#model.network === 'reordering';
    return {
      servers: servers.map(({ waiting, state, ...rest }) => ({
        ...rest,
        state: this.#withoutStale(state),
        waiting: waiting && [waiting.contents, waiting.actionKeys],
      })),
      envelopes: isReordering ? envelopes.map(canonicalText).sort() : envelopes,
      checkerStates,
      counts,
    };
  }

  #withoutStale(state: StateCopy): StateCopy {
    const stale = (this.#model.stale ?? [])
      .filter(({ unless }) => !conditionHolds(unless, state))
      .flatMap(({ fields }) => fields);
    return Object.fromEntries(Object.entries(state).filter(([field]) => !stale.includes(field)));
  }

  // Builds the initial state by starting all nodes and running the model's setup.

  async #initialWorld(): Promise<GlobalState> {
    const servers = await Promise.all(this.#ids.map((id) => this.#initialServer(id)));
    const begin: TraceEvent = {
      kind: 'begin',
      at: 0,
      states: Object.fromEntries(servers.map(({ id, state }) => [id, state])),
      disks: Object.fromEntries(servers.filter(({ id }) => !isClient(id)).map(({ id, disk }) => [id, disk])),
    };
    let world: GlobalState = {
      servers,
      envelopes: [],
      checkerStates: this.#runCheckers(
        this.#checkers.map(({ start }) => start),
        [begin],
      ),
      counts: {},
    };
    // During setup, messages are delivered in order.
    for (const id of this.#ids) world = await this.#applyAction(world, id, { do: 'start' });
    for (const step of this.#model.setup ?? []) world = await this.#setUp(world, step);
    const isReordering = this.#model.network === 'reordering';
    return { ...world, envelopes: isReordering ? world.envelopes.reduce(addUnique, []) : world.envelopes };
  }

  async #initialServer(id: NodeId): Promise<Server> {
    const node = await this.#open({
      node: id,
      servers: serversOf(this.#model),
      life: 0,
      seed: 1,
      contents: this.#model.start?.[id] ?? {},
    });
    // `born` is the node's initial state.
    return { id, incarnation: 0, isUp: true, state: node.born, disk: node.durable, timers: [], waiting: null };
  }

  async #setUp(world: GlobalState, step: SetupStep): Promise<GlobalState> {
    switch (step.do) {
      case 'fire':
        return this.#applyAction(world, step.node, { do: 'fire', timer: step.timer });
      case 'ask':
        return this.#applyAction(world, step.node, { do: 'hear', envelope: request(step.node, step.message) });
      case 'inject':
        return this.#applyAction(world, step.to, { do: 'hear', envelope: injected(step) });
      case 'crash':
      case 'restart':
        return this.#applyAction(world, step.node, { do: step.do });
      case 'deliver':
        break;
    }
    let current = world;
    const { among = this.#ids, until } = step;
    while (
      current.envelopes.length > 0 &&
      !(until && conditionHolds(until, (current.servers.find(({ id }) => id === until.node) as Server).state))
    ) {
      const [envelope, ...envelopes] = current.envelopes as readonly [Envelope, ...Envelope[]];
      current = { ...current, envelopes };
      const to = current.servers.find(({ id }) => id === envelope.to) as Server;
      if (among.includes(envelope.from) && among.includes(envelope.to) && canReceive(to, envelope))
        current = await this.#applyAction(current, envelope.to, { do: 'hear', envelope });
    }
    return current;
  }

  /** Applies an action without crashing partway through it. */
  async #applyAction(world: GlobalState, id: NodeId, action: Action): Promise<GlobalState> {
    if (this.#violatedRule !== undefined) return world;
    const server = world.servers.find((one) => one.id === id) as Server;
    const [transition] = await this.#transitions(server, action);
    const done = this.#applyTransition(world, transition as Transition, world.counts);
    return { ...done, envelopes: [...world.envelopes, ...(transition as Transition).envelopes] };
  }

  async #successors(world: GlobalState): Promise<GlobalState[]> {
    const isReordering = this.#model.network === 'reordering';
    if (!isReordering && world.envelopes.length > 0) return this.#deliverOldest(world);
    const next: GlobalState[] = [];
    for (const server of world.servers) {
      for (const envelope of isReordering ? world.envelopes : []) {
        if (envelope.to === server.id && canReceive(server, envelope))
          next.push(...(await this.#expand(world, server, { do: 'hear', envelope }, {})));
      }
      for (const possibility of this.#model.may) {
        const visibleState = server.isUp ? server.state : server.disk;
        const action = isPossible(possibility, server.id, visibleState) ? actionFor(server, possibility) : undefined;
        if (action)
          next.push(...(await this.#expand(world, server, action, this.#addCounters({}, possibility, visibleState))));
      }
      if (this.#violatedRule !== undefined) break;
    }
    return next;
  }

  async #deliverOldest(world: GlobalState): Promise<GlobalState[]> {
    const [envelope, ...envelopes] = world.envelopes as readonly [Envelope, ...Envelope[]];
    const rest = { ...world, envelopes };
    const server = world.servers.find(({ id }) => id === envelope.to) as Server;
    const received = canReceive(server, envelope) ? await this.#expand(rest, server, { do: 'hear', envelope }, {}) : [];
    return [...received, rest];
  }

  /** Adds the counters that a possibility (an action allowed by `model.may`) increments, each with its limit. */
  #addCounters(counters: CounterLimits, possibility: Possibility, visibleState: StateCopy): CounterLimits {
    return {
      ...counters,
      ...Object.fromEntries(budgetsOf(this.#model, possibility, visibleState).map(({ name, limit }) => [name, limit])),
    };
  }

  async #expand(world: GlobalState, server: Server, action: Action, counters: CounterLimits): Promise<GlobalState[]> {
    const visibleState = server.isUp ? server.state : server.disk;
    const crashes = this.#model.may.filter((one) => one.do === 'crash' && isPossible(one, server.id, visibleState));
    const next: GlobalState[] = [];
    for (const transition of await this.#transitions(server, action)) {
      const costs = transition.isCrash
        ? crashes.map((crash) => this.#addCounters(counters, crash, visibleState))
        : [counters];
      for (const cost of costs) {
        const counts = { ...world.counts };
        for (const name of Object.keys(cost)) counts[name] = (counts[name] ?? 0) + 1;
        if (Object.entries(cost).some(([name, limit]) => (counts[name] as number) > limit)) continue;
        next.push(this.#applyTransition(world, transition, counts));
        if (this.#violatedRule !== undefined) return next;
      }
    }
    return next;
  }

  #applyTransition(world: GlobalState, transition: Transition, counts: GlobalState['counts']): GlobalState {
    const checkerStates = this.#runCheckers(world.checkerStates, transition.events);
    if (transition.fails) this.#violatedRule ??= 'fault';
    const isReordering = this.#model.network === 'reordering';
    return {
      servers: world.servers.map((one) => (one.id === transition.after.id ? transition.after : one)),
      envelopes: isReordering
        ? transition.envelopes.reduce(addUnique, world.envelopes)
        : [...world.envelopes, ...transition.envelopes],
      checkerStates,
      counts,
    };
  }

  #runCheckers(start: readonly unknown[], events: readonly TraceEvent[]): readonly unknown[] {
    let checkerStates = start;
    for (const event of events) {
      checkerStates = this.#checkers.map((checker, i) => {
        const checkerState = checker.step(checkerStates[i], event);
        if (checkerState instanceof Broken) this.#violatedRule ??= checker.id;
        return checkerState;
      });
      if (this.#violatedRule !== undefined) break;
    }
    return checkerStates;
  }

  // Returns an action's outcomes: first the complete step, then one for each point at which it can crash.

  async #transitions(server: Server, action: Action): Promise<Transition[]> {
    const { id, disk } = server;
    if (action.do === 'crash') {
      const events: TraceEvent[] = [{ kind: 'crash', at: 0, node: id, unsent: 0, disk }];
      return [{ after: crashedServer(server, disk), envelopes: [], events, fails: false, isCrash: false }];
    }
    const contents = action.do === 'restart' ? disk : (server.waiting?.contents ?? server.state);
    const node: HostedNode = await this.#open({
      node: id,
      servers: serversOf(this.#model),
      life: server.incarnation,
      seed: 1,
      contents,
    });
    let state = node.born;
    for (const input of server.waiting?.inputs ?? []) state = (await node.step(input)).after;
    const run = new NodeRun(node, {
      id,
      now: 0,
      disk,
      state,
      timers: server.timers,
      mayFire: () => true,
      isCustomTimer: () => false,
      rpcs: server.waiting?.rpcs ?? [],
      caller: (request) => this.#caller(request),
    });
    if (action.do === 'restart') run.events.push({ kind: 'restart', at: 0, node: id, state });
    await run.run(this.#input(action));
    const { events } = run;
    if (run.fault || run.isLivelocked) return [{ after: server, envelopes: [], events, fails: true, isCrash: false }];
    const completed: Transition = {
      after: this.#serverAfter(server, action, contents, run),
      envelopes: this.#envelopesOf(server, run.sent),
      events,
      fails: false,
      isCrash: false,
    };
    return [completed, ...run.crashPoints.map((crashPoint) => this.#crashAt(server, crashPoint, run))];
  }

  #crashAt(server: Server, { disk, unsent, events, sent }: CrashPoint, run: NodeRun): Transition {
    const crash: TraceEvent = { kind: 'crash', at: 0, node: server.id, unsent, disk };
    return {
      after: crashedServer(server, disk),
      envelopes: this.#envelopesOf(server, run.sent.slice(0, sent)),
      events: [...run.events.slice(0, events), crash],
      fails: false,
      isCrash: true,
    };
  }

  #serverAfter({ id, incarnation, waiting }: Server, action: Action, contents: StateCopy, run: NodeRun): Server {
    const fireable = this.#model.may.flatMap((one) => (one.do === 'fire' ? [one.timer] : []));
    const timers = [...run.timers].filter((name) => fireable.includes(name)).sort();
    const received = [...(waiting?.actionKeys ?? []), canonicalText(action)];
    const isQuiet = !run.isPending && run.rpcs.length === 0;
    const suspended = isQuiet
      ? null
      : { contents, inputs: [...(waiting?.inputs ?? []), ...run.inputs], actionKeys: received, rpcs: run.rpcs };
    return { id, incarnation, isUp: true, state: run.state, disk: run.disk, timers, waiting: suspended };
  }

  #envelopesOf({ id, incarnation }: Server, sent: readonly Sent[]): Envelope[] {
    return sent.flatMap((one): Envelope[] => {
      if (one.kind === 'request')
        return [{ kind: 'request', from: id, to: one.to, message: one.message, incarnation, rpc: one.rpc ?? null }];
      const original = this.#requests[one.request] as Envelope;
      return original.kind === 'request' && original.incarnation >= 0
        ? [{ ...original, kind: 'reply', from: id, to: original.from, reply: one.reply }]
        : [];
    });
  }

  #caller(request: RequestId): { from: NodeId | undefined; request: unknown } | undefined {
    const envelope = this.#requests[request];
    return envelope && { from: envelope.kind === 'request' ? envelope.from : undefined, request: envelope.message };
  }

  #input(action: Action): Pick<StepInput, 'event' | 'request' | 'settle'> {
    if (action.do === 'fire') return { event: { kind: 'timer', name: action.timer } };
    if (action.do !== 'hear') return { event: { kind: 'start' } };
    const { kind, from, message, reply, rpc } = action.envelope;
    if (kind === 'reply') {
      const event = { kind: 'reply', from, request: message as Message, reply } as const;
      return rpc === null ? { event } : { event, settle: { kind: 'reply', id: rpc, reply } };
    }
    const text = canonicalText(action.envelope);
    let number = this.#requests.findIndex((one) => canonicalText(one) === text);
    if (number < 0) number = this.#requests.push(action.envelope) - 1;
    const event =
      kind === 'client'
        ? ({ kind: 'client', message } as const)
        : ({ kind: 'message', from, message: message as Message } as const);
    return { event, request: number };
  }
}

type CounterLimits = Readonly<Record<string, number>>;

function crashedServer(server: Server, disk: StateCopy): Server {
  return {
    id: server.id,
    incarnation: server.incarnation + 1,
    isUp: false,
    state: {},
    disk,
    timers: [],
    waiting: null,
  };
}

function request(to: NodeId, message: unknown): Envelope {
  return { kind: 'client', from: to, to, message, incarnation: -1, rpc: null };
}

function injected({
  from,
  to,
  message,
}: {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}): Envelope {
  return { kind: 'request', from, to, message, incarnation: -1, rpc: null };
}

function canReceive({ isUp, incarnation, waiting }: Server, envelope: Envelope): boolean {
  if (!isUp || waiting?.actionKeys.includes(canonicalText({ do: 'hear', envelope }))) return false;
  if (envelope.kind !== 'reply') return true;
  if (envelope.incarnation !== incarnation) return false;
  return (
    envelope.rpc === null ||
    (waiting?.rpcs.some(
      ({ id, message }) => id === envelope.rpc && canonicalText(message) === canonicalText(envelope.message),
    ) ??
      false)
  );
}

function actionFor(server: Server, possibility: Possibility): Action | undefined {
  if (server.isUp === (possibility.do === 'restart')) return undefined;
  switch (possibility.do) {
    case 'fire':
      return server.timers.includes(possibility.timer) ? { do: 'fire', timer: possibility.timer } : undefined;
    case 'ask':
      return received(server, request(server.id, possibility.message));
    case 'inject':
      return possibility.to === server.id ? received(server, injected(possibility)) : undefined;
    case 'crash':
    case 'restart':
      return { do: possibility.do };
  }
}

function received(server: Server, envelope: Envelope): Action | undefined {
  return canReceive(server, envelope) ? { do: 'hear', envelope } : undefined;
}

function addUnique(envelopes: readonly Envelope[], envelope: Envelope): readonly Envelope[] {
  const text = canonicalText(envelope);
  return envelopes.some((one) => canonicalText(one) === text) ? envelopes : [...envelopes, envelope];
}
