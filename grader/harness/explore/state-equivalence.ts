import { defined } from '../kernel/invariant.ts';
import { canonicalText } from '../kernel/plain.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { EnabledInputs } from './enabled-inputs.ts';
import { Interner, type InputId, type LocalStateId, type MessageId, type RunRequest } from './ids.ts';
import { BudgetTracker, type Budget } from './budget-tracker.ts';
import type { LocalStateGraph } from './local-state-graph.ts';

/** The analysis is abandoned after this many runs of node code. */
const RUNS_MAX = 15_000;
const RUN_BATCH_SIZE = 500;
const ENTRIES_MAX = 4000;
/** Limits the inputs that must be replayed to restore a suspended node, which could otherwise grow without bound. */
const MAX_REPLAYED_INPUTS = 12;

/** A node's state, and how much of the model's event budgets this node alone used to reach it, as interned ids. */
interface Entry {
  readonly localStateId: LocalStateId;
  readonly usage: number;
  /** The ids of the input events already explored from this entry. */
  readonly tried: Set<InputId>;
}

/** The information about a model needed to analyse each node separately. */
export interface EquivalenceOptions {
  readonly graph: LocalStateGraph;
  /** The nodes' local states after the setup. */
  readonly start: readonly LocalStateId[];
  readonly inFlight: readonly MessageId[];
  readonly enabled: EnabledInputs;
  /** Encodes the goals that a state satisfies. States with different labels are never merged. */
  readonly labelOf: (localStateId: LocalStateId) => string;
}

/**
 * State-space reduction. Merges local states that no sequence of events can distinguish, and identifies messages that
 * can never have an effect again.
 *
 * First each node is explored alone, receiving every message that any node can send it, in every order, within the
 * model's budgets. This over-approximates the full system, so states that are equivalent here are equivalent there.
 * Partition refinement then splits the local states until those in a class have the same effects and successor classes
 * for every event.
 *
 * Sound only for checkers that read effects and disks but never node state (`Checker.ofEffects`). It reduces
 * single-decree Paxos with three acceptors and two ballots from over three million states to 4,122.
 */
export class StateEquivalence {
  /** The class id of each local state. */
  readonly #classes: ReadonlyMap<LocalStateId, number>;
  readonly #representatives: readonly LocalStateId[];
  /** For each class, the messages that can still have an effect. */
  readonly #live: readonly ReadonlySet<MessageId>[];

  private constructor(
    classes: ReadonlyMap<LocalStateId, number>,
    representatives: readonly LocalStateId[],
    live: readonly ReadonlySet<MessageId>[],
  ) {
    this.#classes = classes;
    this.#representatives = representatives;
    this.#live = live;
  }

  /** Returns null if the analysis exceeds its limits. */
  static async compute(options: EquivalenceOptions): Promise<StateEquivalence | null> {
    const closure = new Closure(options);
    if (!(await closure.compute())) return null;
    const reached = closure.reached();
    const transitions = new Map(reached.map((localStateId) => [localStateId, closure.transitionsFrom(localStateId)]));
    const classes = refinePartition(reached, transitions, (localStateId) =>
      canonicalText([
        nodeAndStatus(options.graph, localStateId),
        options.enabled.spontaneousIn(localStateId),
        options.enabled.crashesIn(localStateId),
        options.labelOf(localStateId),
      ]),
    );
    const representatives: LocalStateId[] = [];
    for (const localStateId of reached) representatives[classOf(classes, localStateId)] ??= localStateId;
    return new StateEquivalence(classes, representatives, findLiveMessages(representatives, transitions, classes));
  }

  /** Returns the representative of this state's class. */
  representativeOf(localStateId: LocalStateId): LocalStateId {
    const found = this.#classes.get(localStateId);
    return found === undefined ? localStateId : defined(this.#representatives[found], 'a state in each class');
  }

  /** Whether the message can have an effect in this state or a later one. */
  isLive(localStateId: LocalStateId, messageId: MessageId): boolean {
    const found = this.#classes.get(localStateId);
    return found === undefined || defined(this.#live[found], 'live messages for each class').has(messageId);
  }
}

function classOf(classes: ReadonlyMap<LocalStateId, number>, localStateId: LocalStateId): number {
  return defined(classes.get(localStateId), 'a class for each reached state');
}

function nodeAndStatus({ states }: LocalStateGraph, localStateId: LocalStateId): readonly [number, boolean] {
  const { nodeIndex, isUp } = states.item(localStateId);
  return [nodeIndex, isUp];
}

/** A transition from a local state. Self-loops without observable effects are omitted. */
interface LabelledTransition {
  /** The id of the arriving message, or -1 for other inputs. */
  readonly messageId: MessageId;
  readonly inputId: InputId;
  /** The interned id of its observable effects, or 0 for none. */
  readonly effect: number;
  readonly to: LocalStateId;
}

/** Finds all states and messages that are reachable when each node is explored alone. */
class Closure {
  readonly #options: EquivalenceOptions;
  readonly #budgets = new BudgetTracker();
  readonly #entries: Entry[] = [];
  readonly #seen = new Set<string>();
  readonly #reached = new Set<LocalStateId>();
  /** The inputs explored in each local state. */
  readonly #tried = new Map<LocalStateId, Set<InputId>>();
  /** The messages addressed to each node, by node index. */
  readonly #messageIds: MessageId[][] = [];
  readonly #known = new Set<MessageId>();
  /** For each local state, the requests that may have been sent before it. Only replies to these can arrive. */
  readonly #sent = new Map<LocalStateId, Set<MessageId>>();
  readonly #successors = new Map<LocalStateId, Set<LocalStateId>>();
  readonly #effects = new Interner<null>();
  #isUnbounded = false;

  constructor(options: EquivalenceOptions) {
    this.#options = options;
    this.#effects.idOf('', () => null);
    for (const localStateId of options.start) this.#enter(localStateId, this.#budgets.start);
    for (const messageId of options.inFlight) {
      this.#send(messageId);
      this.#markSentInSetup(messageId);
    }
  }

  /** Explores until no new state or message appears. Returns false if a limit is exceeded. */
  async compute(): Promise<boolean> {
    const { graph } = this.#options;
    const before = graph.runs;
    for (let hasGrown = true; hasGrown;) {
      const wanted = this.#missing();
      for (let done = 0; done < wanted.length; done += RUN_BATCH_SIZE) {
        if (graph.runs - before > RUNS_MAX || this.#entries.length > ENTRIES_MAX || this.#isUnbounded) return false;
        if (graph.isFull) return false;
        await graph.run(wanted.slice(done, done + RUN_BATCH_SIZE));
      }
      hasGrown = this.#advance();
    }
    return true;
  }

  reached(): readonly LocalStateId[] {
    return [...this.#reached];
  }

  transitionsFrom(localStateId: LocalStateId): readonly LabelledTransition[] {
    const { graph } = this.#options;
    const transitions: LabelledTransition[] = [];
    for (const inputId of this.#tried.get(localStateId) ?? []) {
      const details = graph.inputs.item(inputId);
      for (const transitionId of graph.transitionIdsOf(localStateId, inputId) ?? []) {
        const { to, messageIds, events, fault, isLivelocked } = graph.transition(transitionId);
        // Skip crashes that no budget allows.
        if (!this.#reached.has(to)) continue;
        const observable = events.filter(isObservable);
        const isQuiet = messageIds.length === 0 && observable.length === 0 && !fault && !isLivelocked;
        const effect = isQuiet
          ? 0
          : this.#effects.idOf(canonicalText([messageIds, observable, fault, isLivelocked]), () => null);
        if (effect !== 0 || to !== localStateId)
          transitions.push({ messageId: details.kind === 'arrive' ? details.messageId : -1, inputId, effect, to });
      }
    }
    return transitions.sort((a, b) => a.inputId - b.inputId);
  }

  #nodeIndexOf(localStateId: LocalStateId): number {
    return this.#options.graph.states.item(localStateId).nodeIndex;
  }

  #enter(localStateId: LocalStateId, usage: number): void {
    const key = `${localStateId} ${usage}`;
    if (this.#seen.has(key)) return;
    this.#seen.add(key);
    if ((this.#options.graph.states.item(localStateId).waiting?.inputs.length ?? 0) > MAX_REPLAYED_INPUTS)
      this.#isUnbounded = true;
    this.#reached.add(localStateId);
    this.#entries.push({ localStateId, usage, tried: new Set() });
  }

  #send(messageId: MessageId): void {
    if (this.#known.has(messageId)) return;
    this.#known.add(messageId);
    const { graph } = this.#options;
    (this.#messageIds[graph.recipientOf(messageId)] ??= []).push(messageId);
  }

  /** The enabled inputs not yet explored from this entry, each with the resulting budget usage. */
  #untried({ localStateId, usage, tried }: Entry): readonly (readonly [inputId: InputId, usage: number])[] {
    const { graph, enabled } = this.#options;
    const found: (readonly [number, number])[] = [];
    for (const messageId of this.#messageIds[this.#nodeIndexOf(localStateId)] ?? []) {
      const inputId = graph.arrivalOf(messageId);
      if (!tried.has(inputId) && this.#canReceive(localStateId, messageId)) found.push([inputId, usage]);
    }
    for (const { inputId, budgets } of enabled.spontaneousIn(localStateId)) {
      const next = tried.has(inputId) ? -1 : this.#charge(usage, budgets);
      if (next >= 0) found.push([inputId, next]);
    }
    return found;
  }

  #canReceive(localStateId: LocalStateId, messageId: MessageId): boolean {
    const { graph } = this.#options;
    if (!graph.canReceive(localStateId, messageId)) return false;
    const request = graph.requestOf(messageId);
    return request === undefined || (this.#sent.get(localStateId)?.has(request) ?? false);
  }

  #missing(): RunRequest[] {
    const { graph } = this.#options;
    const wanted = new Map<string, RunRequest>();
    for (const entry of this.#entries) {
      for (const [inputId] of this.#untried(entry)) {
        if (!graph.transitionIdsOf(entry.localStateId, inputId))
          wanted.set(`${entry.localStateId} ${inputId}`, [entry.localStateId, inputId]);
      }
    }
    return [...wanted.values()];
  }

  /** Follows every unexplored transition whose code has been run. Returns whether there were any. */
  #advance(): boolean {
    let hasGrown = false;
    for (const entry of this.#entries.slice()) {
      for (const [inputId, usage] of this.#untried(entry)) {
        if (!this.#options.graph.transitionIdsOf(entry.localStateId, inputId)) continue;
        entry.tried.add(inputId);
        this.#tried.set(entry.localStateId, (this.#tried.get(entry.localStateId) ?? new Set()).add(inputId));
        this.#take(entry.localStateId, inputId, usage);
        hasGrown = true;
      }
    }
    return hasGrown;
  }

  /** Returns the usage id after charging these budgets, or -1 if one is exhausted. */
  #charge(usage: number, budgets: readonly Budget[]): number {
    return this.#budgets.spend(usage, this.#budgets.cost(budgets));
  }

  #take(localStateId: LocalStateId, inputId: InputId, usage: number): void {
    const { graph, enabled } = this.#options;
    for (const transitionId of graph.transitionIdsOf(localStateId, inputId) ?? []) {
      const { to, messageIds, afterEffects } = graph.transition(transitionId);
      const crashes = afterEffects === undefined ? [[]] : enabled.crashesIn(localStateId);
      for (const budgets of crashes) {
        const next = this.#charge(usage, budgets);
        if (next >= 0) this.#enter(to, next);
      }
      this.#propagateSent(localStateId, to, messageIds);
      for (const messageId of messageIds) this.#send(messageId);
    }
  }

  /** For a message in flight after the setup, marks it (or the request that it answers) as sent. */
  #markSentInSetup(messageId: MessageId): void {
    const { graph, start } = this.#options;
    const details = graph.envelopes.item(messageId);
    if (details.kind === 'client') return;
    const [sender, request] =
      details.kind === 'reply' ? [details.to, graph.requestOf(messageId)] : [details.from, messageId];
    const localStateId = start[graph.nodes.indexOf(sender)];
    if (localStateId !== undefined && request !== undefined)
      this.#sent.set(localStateId, (this.#sent.get(localStateId) ?? new Set()).add(request));
  }

  /** Propagates the messages sent before and during a step to all later states. */
  #propagateSent(from: LocalStateId, to: LocalStateId, messageIds: readonly MessageId[]): void {
    this.#successors.set(from, (this.#successors.get(from) ?? new Set()).add(to));
    const worklist = [[to, [...(this.#sent.get(from) ?? []), ...messageIds]] as const];
    for (let item = worklist.pop(); item; item = worklist.pop()) {
      const [localStateId, inherited] = item;
      const known = this.#sent.getOrInsertComputed(localStateId, () => new Set());
      const added = inherited.filter((messageId) => !known.has(messageId));
      if (added.length === 0) continue;
      for (const messageId of added) known.add(messageId);
      for (const next of this.#successors.get(localStateId) ?? []) worklist.push([next, added] as const);
    }
  }
}

/** `step` events only carry internal state. Effects and writes have their own events. */
function isObservable(event: TraceEvent): boolean {
  return event.kind !== 'step';
}

/** Splits the local states until all members of a class have the same effects and successor classes. */
function refinePartition(
  localStateIds: readonly LocalStateId[],
  transitions: ReadonlyMap<LocalStateId, readonly LabelledTransition[]>,
  labelOf: (localStateId: LocalStateId) => string,
): ReadonlyMap<LocalStateId, number> {
  let classes = partitionBy(localStateIds, labelOf);
  for (let count = 0; ;) {
    const before = classes;
    const signature = (localStateId: LocalStateId): string => {
      const classId = classOf(before, localStateId);
      const steps = (transitions.get(localStateId) ?? []).flatMap(({ inputId, effect, to }) => {
        const next = classOf(before, to);
        return effect === 0 && next === classId ? [] : [`${inputId}:${effect}:${next}`];
      });
      return `${classId}|${steps.join()}`;
    };
    classes = partitionBy(localStateIds, signature);
    const size = new Set(classes.values()).size;
    if (size === count) return classes;
    count = size;
  }
}

function partitionBy(
  localStateIds: readonly LocalStateId[],
  keyOf: (localStateId: LocalStateId) => string,
): ReadonlyMap<LocalStateId, number> {
  const numbers = new Interner<null>();
  return new Map(localStateIds.map((localStateId) => [localStateId, numbers.idOf(keyOf(localStateId), () => null)]));
}

/** For each class, finds the messages that have an effect in it or in any class reachable from it. */
function findLiveMessages(
  representatives: readonly LocalStateId[],
  transitions: ReadonlyMap<LocalStateId, readonly LabelledTransition[]>,
  classes: ReadonlyMap<LocalStateId, number>,
): readonly ReadonlySet<MessageId>[] {
  const steps = representatives.map((localStateId, classId) =>
    (transitions.get(localStateId) ?? [])
      .map(({ to, ...transition }) => ({ ...transition, next: classOf(classes, to) }))
      .filter(({ effect, next }) => effect !== 0 || next !== classId),
  );
  const live = steps.map((list) => new Set(list.flatMap(({ messageId }) => (messageId >= 0 ? [messageId] : []))));
  const liveIn = (classId: number): Set<MessageId> => defined(live[classId], 'live messages for each class');
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false;
    for (const [classId, list] of steps.entries()) {
      const liveHere = liveIn(classId);
      const before = liveHere.size;
      for (const { next } of list) for (const messageId of liveIn(next)) liveHere.add(messageId);
      if (liveHere.size > before) hasGrown = true;
    }
  }
  return live;
}
