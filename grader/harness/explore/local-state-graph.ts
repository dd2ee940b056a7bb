import { conditionHolds } from '../cluster/script-step.ts';
import { isSleep, type NodeInit, type HostedNode, type OpenNode, type StepInput } from '../cluster/hosted-node.ts';
import { clientsOf, serversOf } from '../cluster/run-conditions.ts';
import { defined } from '../kernel/invariant.ts';
import { canonicalText, frozenCopy, isEqual } from '../kernel/plain.ts';
import type { Adversaries } from '../node/behaviour.ts';
import { isClient, type Milliseconds, type NodeEvent, type NodeId, type RequestId } from '../node/node.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import {
  Interner,
  type InputId,
  type LocalStateId,
  type MessageId,
  type RunRequest,
  type TransitionId,
} from './ids.ts';
import type { NodeInput, LocalState, Transition, Envelope, Request, Suspension } from './local-state.ts';
import type { Model, Stale } from './model.ts';
import { NodeRun, type Caller, type CrashPoint, type Sent } from './node-run.ts';
import { PairTable } from './pair-table.ts';

/**
 * The fixed seed with which nodes are created for every step. Randomness normally only sets timer durations, which the
 * model checker ignores.
 */
export const SEED = 1;

/**
 * Limits the total size of the states that runs have produced, in characters. The limit on runs alone doesn't bound
 * memory: correct code may record every duplicate of a message, and then each state is larger than the last.
 * The largest search of a reference needs a quarter of this.
 */
const STORED_SIZE_MAX = 60_000_000;

/**
 * The model checker's graph of per-node states and transitions.
 * Node code runs once per state and input, on a node created in that state, and the resulting transitions are cached.
 */
export class LocalStateGraph {
  /** Server ids followed by client ids. */
  readonly nodes: readonly NodeId[];
  readonly servers: readonly NodeId[];
  readonly adversaries: Adversaries;
  readonly states = new Interner<LocalState, LocalStateId>();
  readonly envelopes = new Interner<Envelope, MessageId>();
  readonly inputs = new Interner<NodeInput, InputId>();
  readonly transitions: Transition[] = [];
  /** The number of times node code has been run. */
  runs = 0;
  readonly #open: OpenNode;
  readonly #concurrency: number;
  /** The timers that the model lists by name. */
  readonly timers: ReadonlySet<string>;
  /** Whether the model lets this timer fire as a separate step. */
  readonly mayFire: (timer: string) => boolean;
  /** Whether this is a timer that the learner's code added and that the model allows through `anyTimerBut`. */
  readonly isCustomTimer: (timer: string) => boolean;
  readonly #mayCrash: (node: NodeId) => boolean;
  readonly #isPassive: (node: NodeId) => boolean;
  readonly #stale: readonly Stale[];
  readonly #transitionLists: (readonly TransitionId[])[] = [];
  readonly #transitionListIndex = new PairTable<LocalStateId, InputId>();
  readonly #arrivals: InputId[] = [];
  readonly #recipients: number[] = [];
  /** Cache for `requestOf`. */
  readonly #requests: MessageId[] = [];
  readonly #exploredAt: InputId[][] = [];
  #storedSize = 0;

  constructor(model: Model, open: OpenNode, concurrency: number) {
    this.servers = serversOf(model);
    this.nodes = [...this.servers, ...clientsOf(model)];
    this.adversaries = model.adversaries ?? {};
    this.#open = open;
    this.#concurrency = concurrency;
    this.#mayCrash = (node) => model.may.some((one) => one.do === 'crash' && (one.nodes?.includes(node) ?? true));
    this.#isPassive = passiveNodePredicate(model);
    this.#stale = model.stale ?? [];
    const timers = (this.timers = new Set(model.may.flatMap((one) => (one.do === 'fire' ? [one.timer] : []))));
    const { anyTimerBut } = model;
    this.isCustomTimer = (timer) =>
      anyTimerBut !== undefined && !isSleep(timer) && !timers.has(timer) && !anyTimerBut.includes(timer);
    this.mayFire = (timer) => timers.has(timer) || this.isCustomTimer(timer);
  }

  /** Whether no more node code should be run, because the states take too much memory. */
  get isFull(): boolean {
    return this.#storedSize >= STORED_SIZE_MAX;
  }

  nodeAt(nodeIndex: number): NodeId {
    return defined(this.nodes[nodeIndex], 'a node for each index');
  }

  /** The node index of a message's recipient. */
  recipientOf(messageId: MessageId): number {
    return (this.#recipients[messageId] ??= this.nodes.indexOf(this.envelopes.item(messageId).to));
  }

  transition(transitionId: TransitionId): Transition {
    return defined(this.transitions[transitionId], 'a transition for each id');
  }

  /** Returns a node's local state before its start event. */
  async createUnstarted(nodeIndex: number, contents: StateCopy): Promise<LocalStateId> {
    const node = await this.#open({ ...this.#commonInit(nodeIndex), life: 0, seed: SEED, contents });
    node.close();
    return this.#idOf({
      nodeIndex,
      incarnation: 0,
      now: 0,
      isUp: true,
      state: node.born,
      disk: node.durable,
      timers: [],
      waiting: null,
    });
  }

  /** Returns the same local state with its clock advanced. */
  advanceClock(localStateId: LocalStateId, ms: Milliseconds): LocalStateId {
    const before = this.states.item(localStateId);
    return ms === 0 ? localStateId : this.#idOf({ ...before, now: before.now + ms });
  }

  inputIdOf(input: Exclude<NodeInput, { kind: 'arrive' }>): InputId {
    const text = input.kind === 'fire' ? `fire ${input.timer}` : input.kind;
    return this.inputs.idOf(text, () => input);
  }

  arrivalOf(messageId: MessageId): InputId {
    return (this.#arrivals[messageId] ??= this.inputs.idOf(`arrive ${messageId}`, () => ({
      kind: 'arrive',
      messageId,
    })));
  }

  /** The request that a reply answers; undefined for anything else. */
  requestOf(messageId: MessageId): MessageId | undefined {
    const details = this.envelopes.item(messageId);
    if (details.kind !== 'reply') return undefined;
    const known = this.#requests[messageId];
    if (known !== undefined) return known;
    const { from, to, message, incarnation, rpc } = details;
    const request = this.#messageIdOf({ kind: 'request', from: to, to: from, message, incarnation, rpc });
    this.#requests[messageId] = request;
    return request;
  }

  arrival(envelope: Envelope): InputId {
    return this.arrivalOf(this.#messageIdOf(envelope));
  }

  /**
   * Returns the input id for the arrival of an injected message. No node sent it, so its sender's incarnation is -1
   * and any reply is discarded.
   */
  injection({ from, to, message }: Pick<Request, 'from' | 'to' | 'message'>): InputId {
    return this.arrival({ kind: 'request', from, to, message, incarnation: -1, rpc: undefined });
  }

  /** Whether the message can be delivered to a node in this state. */
  canReceive(localStateId: LocalStateId, messageId: MessageId): boolean {
    const { isUp, incarnation, waiting } = this.states.item(localStateId);
    if (!isUp) return false;
    const envelope = this.envelopes.item(messageId);
    // Don't deliver duplicates to a suspended node: each would create a new state.
    if (waiting?.inputIds.includes(this.arrivalOf(messageId))) return false;
    if (envelope.kind !== 'reply') return true;
    if (envelope.incarnation !== incarnation) return false;
    if (envelope.rpc === undefined) return true;
    return waiting?.rpcs.some(({ id, message }) => id === envelope.rpc && isEqual(message, envelope.message)) ?? false;
  }

  /**
   * The transitions for an input: the complete step first, then one per mid-step crash point. Undefined until the input
   * has been run.
   */
  transitionIdsOf(localStateId: LocalStateId, inputId: InputId): readonly TransitionId[] | undefined {
    return this.#transitionLists[this.#transitionListIndex.get(localStateId, inputId)];
  }

  /** The transition without a mid-step crash, for an input that has been run. */
  completeStepOf(localStateId: LocalStateId, inputId: InputId): TransitionId {
    return defined(this.transitionIdsOf(localStateId, inputId)?.[0], 'a run for the input');
  }

  /** The inputs that have been run in this state. */
  exploredAt(localStateId: LocalStateId): readonly InputId[] {
    return this.#exploredAt[localStateId] ?? [];
  }

  /** Runs node code for each pair, in concurrent batches, and caches the transitions. */
  async run(pairs: readonly RunRequest[]): Promise<void> {
    for (let from = 0; from < pairs.length; from += this.#concurrency) {
      const batch = pairs.slice(from, from + this.#concurrency);
      const runs = await Promise.all(
        batch.map(async ([localStateId, inputId]) =>
          this.#isCrash(inputId) ? undefined : this.runOnNewNode(localStateId, inputId, this.#open, SEED),
        ),
      );
      // Store in input order, so that ids don't depend on which run finishes first.
      for (const [i, [localStateId, inputId]] of batch.entries())
        this.#storeTransitions(localStateId, inputId, runs[i]);
    }
  }

  #storeTransitions(localStateId: LocalStateId, inputId: InputId, run: NodeRun | undefined): void {
    const transitions = run
      ? this.#buildTransitions(localStateId, inputId, run)
      : [this.#buildCrashTransition(localStateId, inputId)];
    const first = this.transitions.length;
    this.transitions.push(...transitions);
    this.#transitionListIndex.add(localStateId, inputId, this.#transitionLists.length);
    this.#transitionLists.push(transitions.map((_, n) => first + n));
    (this.#exploredAt[localStateId] ??= []).push(inputId);
  }

  /** Runs an input on a new node restored to this state. */
  async runOnNewNode(localStateId: LocalStateId, inputId: InputId, open: OpenNode, seed: number): Promise<NodeRun> {
    this.runs++;
    const node = await this.open(localStateId, inputId, open, seed);
    // Restore a suspended node by replaying its inputs from its initial state (`born`).
    let state = node.born;
    for (const input of this.states.item(localStateId).waiting?.inputs ?? []) state = (await node.step(input)).after;
    const run = await this.runOn(node, state, localStateId, inputId);
    node.close();
    return run;
  }

  /** Opens a node in the state in which it was last idle. */
  open(localStateId: LocalStateId, inputId: InputId, open: OpenNode, seed: number): HostedNode | Promise<HostedNode> {
    const { nodeIndex, incarnation } = this.states.item(localStateId);
    return open({
      life: incarnation,
      seed,
      contents: this.#contentsOf(localStateId, inputId),
      ...this.#commonInit(nodeIndex),
    });
  }

  /** The `NodeInit` fields shared by all incarnations of a node. */
  #commonInit(nodeIndex: number): Pick<NodeInit, 'node' | 'servers' | 'clients' | 'adversary'> {
    const node = this.nodeAt(nodeIndex);
    const clients = this.nodes.slice(this.servers.length);
    const adversary = this.adversaries[node];
    return { node, servers: this.servers, ...(clients.length > 0 && { clients }), ...(adversary && { adversary }) };
  }

  #contentsOf(localStateId: LocalStateId, inputId: InputId): StateCopy {
    const { disk, state, waiting } = this.states.item(localStateId);
    return this.inputs.item(inputId).kind === 'restart' ? disk : (waiting?.idleState ?? state);
  }

  /**
   * Runs an input on a node that is already in the given local state. `state` is that node's own snapshot, whose
   * unchanged parts the next snapshot shares. `idsBefore` is the number of request ids it had used when it was last
   * idle.
   */
  async runOn(
    node: HostedNode,
    state: StateCopy,
    localStateId: LocalStateId,
    inputId: InputId,
    idsBefore = 0,
  ): Promise<NodeRun> {
    const { nodeIndex, now, disk, timers, waiting } = this.states.item(localStateId);
    const details = this.inputs.item(inputId);
    const id = this.nodeAt(nodeIndex);
    const run = new NodeRun(node, {
      id,
      now,
      disk,
      state,
      timers,
      mayFire: this.mayFire,
      isCustomTimer: this.isCustomTimer,
      rpcs: waiting?.rpcs ?? [],
      caller: (request) => this.#callerOf(request),
      idsBefore,
    });
    if (details.kind === 'restart') run.events.push({ kind: 'restart', at: 0, node: id, state });
    return run.run(this.#toStepInput(details));
  }

  #toStepInput(input: NodeInput): Pick<StepInput, 'event' | 'request' | 'settle'> {
    if (input.kind === 'fire') return { event: { kind: 'timer', name: input.timer } };
    if (input.kind !== 'arrive') return { event: { kind: 'start' } };
    const envelope = this.envelopes.item(input.messageId);
    switch (envelope.kind) {
      case 'client':
        return { event: { kind: 'client', message: envelope.message }, request: input.messageId };
      case 'request':
        return { event: { kind: 'message', from: envelope.from, message: envelope.message }, request: input.messageId };
      case 'reply': {
        const { from, message, reply, rpc } = envelope;
        const event: NodeEvent = { kind: 'reply', from, request: message, reply };
        return rpc === undefined ? { event } : { event, settle: { kind: 'reply', id: rpc, reply } };
      }
    }
  }

  #callerOf(request: RequestId): Caller | undefined {
    const envelope = this.envelopes.items[request];
    if (envelope === undefined || envelope.kind === 'reply') return undefined;
    return { from: envelope.kind === 'request' ? envelope.from : undefined, request: envelope.message };
  }

  #isCrash(inputId: InputId): boolean {
    return this.inputs.item(inputId).kind === 'crash';
  }

  #buildCrashTransition(localStateId: LocalStateId, inputId: InputId): Transition {
    const before = this.states.item(localStateId);
    const events: TraceEvent[] = [
      { kind: 'crash', at: 0, node: this.nodeAt(before.nodeIndex), unsent: 0, disk: before.disk },
    ];
    return { from: localStateId, inputId, to: this.#idOf(crashedState(before, before.disk)), messageIds: [], events };
  }

  #buildTransitions(localStateId: LocalStateId, inputId: InputId, run: NodeRun): Transition[] {
    const completeTransition = this.buildTransition(localStateId, inputId, run);
    const before = this.states.item(localStateId);
    if (completeTransition.fault || completeTransition.isLivelocked || !this.#mayCrash(this.nodeAt(before.nodeIndex)))
      return [completeTransition];
    return [
      completeTransition,
      ...run.crashPoints.map((crashPoint) => this.#buildMidStepCrash(crashPoint, before, completeTransition, run)),
    ];
  }

  /**
   * Builds the transition for a complete run. Comparing the new state with `likelyTarget` is cheaper than serializing
   * it.
   */
  buildTransition(localStateId: LocalStateId, inputId: InputId, run: NodeRun, likelyTarget?: LocalStateId): Transition {
    const { events, fault } = run;
    const common = { from: localStateId, inputId, events };
    if (fault) return { ...common, to: localStateId, messageIds: [], fault };
    if (run.isLivelocked) return { ...common, to: localStateId, messageIds: [], isLivelocked: true };
    const messageIds = run.sent.flatMap((sent) => this.#internSent(this.states.item(localStateId), sent));
    const after = this.#stateAfter(localStateId, inputId, run);
    return {
      to:
        likelyTarget !== undefined && isEqual(after, this.states.item(likelyTarget)) ? likelyTarget : this.#idOf(after),
      messageIds,
      ...common,
    };
  }

  #stateAfter(localStateId: LocalStateId, inputId: InputId, run: NodeRun): LocalState {
    const { nodeIndex, incarnation, now, waiting: before } = this.states.item(localStateId);
    const timers = [...run.timers].filter(this.mayFire);
    const after: LocalState = {
      nodeIndex,
      incarnation,
      now,
      isUp: true,
      state: run.state,
      disk: run.disk,
      timers: timers.sort(),
      waiting: null,
    };
    if (!run.isPending && run.rpcs.length === 0) return after;
    const past = before ?? { inputs: [], inputIds: [] };
    const waiting: Suspension = {
      idleState: this.#contentsOf(localStateId, inputId),
      inputs: [...past.inputs, ...run.inputs],
      inputIds: [...past.inputIds, inputId],
      rpcs: run.rpcs,
    };
    return { ...after, waiting };
  }

  #buildMidStepCrash(
    crashPoint: CrashPoint,
    before: LocalState,
    completeTransition: Transition,
    run: NodeRun,
  ): Transition {
    const node = this.nodeAt(before.nodeIndex);
    const crash: TraceEvent = { kind: 'crash', at: 0, node, unsent: crashPoint.unsent, disk: crashPoint.disk };
    const sent = run.sent.slice(0, crashPoint.sent).flatMap((one) => this.#internSent(before, one));
    return {
      ...completeTransition,
      to: this.#idOf(crashedState(before, crashPoint.disk)),
      messageIds: sent,
      events: [...run.events.slice(0, crashPoint.events), crash],
      afterEffects: crashPoint.effects,
    };
  }

  /** Interns a sent message. Returns an empty list if its recipient would ignore it. */
  #internSent({ nodeIndex, incarnation }: LocalState, sent: Sent): MessageId[] {
    const from = this.nodeAt(nodeIndex);
    if (sent.kind === 'request' && this.#isPassive(sent.to)) return [];
    if (sent.kind === 'request')
      return [
        this.#messageIdOf({ kind: 'request', from, to: sent.to, message: sent.message, incarnation, rpc: sent.rpc }),
      ];
    const request = this.envelopes.item(sent.request);
    if (request.kind !== 'request' || request.incarnation < 0) return [];
    return [
      this.#messageIdOf({
        kind: 'reply',
        from,
        to: request.from,
        message: request.message,
        incarnation: request.incarnation,
        rpc: request.rpc,
        reply: sent.reply,
      }),
    ];
  }

  #messageIdOf(envelope: Envelope): MessageId {
    // Messages from the model definition may not be frozen yet.
    return this.envelopes.idOf(canonicalText(envelope), () => frozenCopy(envelope));
  }

  #idOf(localState: LocalState): LocalStateId {
    const { waiting, state } = localState;
    // Suspended nodes with equal state but different inputs may behave differently, so the inputs are part of the key.
    const text = canonicalText({
      ...localState,
      state: this.#withoutStaleFields(state),
      waiting: waiting && [waiting.idleState, waiting.inputIds],
    });
    this.#storedSize += text.length;
    return this.states.idOf(text, () => localState);
  }

  #withoutStaleFields(state: StateCopy): StateCopy {
    const stale = this.#stale.filter(({ unless }) => !conditionHolds(unless, state)).flatMap(({ fields }) => fields);
    if (stale.length === 0) return state;
    return Object.fromEntries(Object.entries(state).filter(([field]) => !stale.includes(field)));
  }
}

/** The local state after a crash, in which only the disk survives. */
function crashedState({ nodeIndex, incarnation, now }: LocalState, disk: StateCopy): LocalState {
  return { nodeIndex, incarnation: incarnation + 1, now, isUp: false, state: {}, disk, timers: [], waiting: null };
}

/**
 * Returns a predicate for nodes that need no messages delivered: Byzantine nodes that run no code (`puppet`), and
 * clients that never get a request.
 */
function passiveNodePredicate({ adversaries = {}, may, setup = [] }: Model): (node: NodeId) => boolean {
  const getsRequests = (node: NodeId): boolean =>
    may.some((one) => one.do === 'ask' && (one.nodes?.includes(node) ?? true)) ||
    setup.some((step) => step.do === 'ask' && step.node === node);
  return (node) => adversaries[node]?.do === 'puppet' || (isClient(node) && !getsRequests(node));
}
