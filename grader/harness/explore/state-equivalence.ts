import { canonicalText } from '../kernel/plain.ts';
import type { TraceEvent } from '../trace/events.ts';
import { Interner } from './interner.ts';
import { BudgetTracker, type Budget, type EnabledInput } from './budget-tracker.ts';
import type { Move } from './local-state.ts';
import type { LocalStateGraph } from './local-state-graph.ts';

/** The analysis is abandoned after this many runs of node code. */
const RUNS_MAX = 15_000;
const RUN_BATCH_SIZE = 500;
const ENTRIES_MAX = 4000;
/** Limits the inputs that must be replayed to restore a suspended node, which could otherwise grow without bound. */
const MAX_REPLAYED_INPUTS = 12;

/**
 * A node's state (`local`), and how much of the model's event budgets this node alone used to reach it (`page`). Both
 * are interned ids.
 */
interface Entry {
  readonly local: number;
  readonly page: number;
  /** The ids of the input events already explored from this entry. */
  readonly tried: Set<number>;
}

/** The information about a model needed to analyse each node separately. */
export interface EquivalenceOptions {
  readonly locals: LocalStateGraph;
  /** The nodes' local states after the setup. `underWay` lists the messages then in flight. */
  readonly start: readonly number[];
  readonly underWay: readonly number[];
  /** The inputs enabled in a local state, other than arrivals of sent messages. */
  readonly spontaneousIn: (local: number) => readonly EnabledInput[];
  /** The budgets charged for a mid-step crash: one list per model entry that allows it. */
  readonly crashesIn: (local: number) => readonly (readonly Budget[])[];
  /** Encodes the goals that a state satisfies. States with different labels are never merged. */
  readonly labelOf: (local: number) => string;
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
  readonly #classes: ReadonlyMap<number, number>;
  readonly #representatives: readonly number[];
  /** For each class, the messages that can still have an effect. */
  readonly #live: readonly ReadonlySet<number>[];

  private constructor(
    classes: ReadonlyMap<number, number>,
    representatives: readonly number[],
    live: readonly ReadonlySet<number>[],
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
    const transitions = new Map(reached.map((local) => [local, closure.transitionsFrom(local)]));
    const classes = refinePartition(reached, transitions, (local) =>
      canonicalText([
        nodeAndStatus(options.locals, local),
        options.spontaneousIn(local),
        options.crashesIn(local),
        options.labelOf(local),
      ]),
    );
    const representatives: number[] = [];
    for (const local of reached) representatives[classes.get(local) as number] ??= local;
    return new StateEquivalence(classes, representatives, findLiveMessages(representatives, transitions, classes));
  }

  /** Returns the representative of this state's class. */
  representativeOf(local: number): number {
    const found = this.#classes.get(local);
    return found === undefined ? local : (this.#representatives[found] as number);
  }

  /** Whether the message can have an effect in this state or a later one. */
  isLive(local: number, messageId: number): boolean {
    const found = this.#classes.get(local);
    return found === undefined || (this.#live[found] as ReadonlySet<number>).has(messageId);
  }
}

function nodeAndStatus({ states }: LocalStateGraph, local: number): readonly [number, boolean] {
  const { nodeIndex, isUp } = states.item(local);
  return [nodeIndex, isUp];
}

/** A transition from a local state. Self-loops without observable effects are omitted. */
interface Transition {
  /** The id of the arriving message, or -1 for other inputs. */
  readonly messageId: number;
  readonly inputId: number;
  /** The interned id of its observable effects, or 0 for none. */
  readonly effect: number;
  readonly to: number;
}

/** Finds all states and messages that are reachable when each node is explored alone. */
class Closure {
  readonly #options: EquivalenceOptions;
  readonly #budgets = new BudgetTracker();
  readonly #entries: Entry[] = [];
  readonly #seen = new Set<string>();
  readonly #reached = new Set<number>();
  /** The inputs explored in each local state. */
  readonly #tried = new Map<number, Set<number>>();
  /** The messages addressed to each node, by node index. */
  readonly #messageIds: number[][] = [];
  readonly #known = new Set<number>();
  /** For each local state, the requests that may have been sent before it. Only replies to these can arrive. */
  readonly #sent = new Map<number, Set<number>>();
  readonly #successors = new Map<number, Set<number>>();
  readonly #effects = new Interner<null>();
  #isUnbounded = false;

  constructor(options: EquivalenceOptions) {
    this.#options = options;
    this.#effects.idOf('', () => null);
    for (const local of options.start) this.#enter(local, this.#budgets.start);
    for (const messageId of options.underWay) {
      this.#send(messageId);
      this.#markSentInSetup(messageId);
    }
  }

  /** Explores until no new state or message appears. Returns false if a limit is exceeded. */
  async compute(): Promise<boolean> {
    const { locals } = this.#options;
    const before = locals.runs;
    for (let hasGrown = true; hasGrown;) {
      const wanted = this.#missing();
      for (let done = 0; done < wanted.length; done += RUN_BATCH_SIZE) {
        if (locals.runs - before > RUNS_MAX || this.#entries.length > ENTRIES_MAX || this.#isUnbounded) return false;
        await locals.run(wanted.slice(done, done + RUN_BATCH_SIZE));
      }
      hasGrown = this.#advance();
    }
    return true;
  }

  reached(): readonly number[] {
    return [...this.#reached];
  }

  transitionsFrom(local: number): readonly Transition[] {
    const { locals } = this.#options;
    const transitions: Transition[] = [];
    for (const inputId of this.#tried.get(local) ?? []) {
      const details = locals.inputs.item(inputId);
      for (const move of locals.movesOf(local, inputId) ?? []) {
        const { to, messageIds, events, fault, isEndless } = locals.moves[move] as Move;
        // Skip crashes that no budget allows.
        if (!this.#reached.has(to)) continue;
        const observable = events.filter(isObservable);
        const isQuiet = messageIds.length === 0 && observable.length === 0 && !fault && !isEndless;
        const effect = isQuiet
          ? 0
          : this.#effects.idOf(canonicalText([messageIds, observable, fault, isEndless]), () => null);
        if (effect !== 0 || to !== local)
          transitions.push({ messageId: details.kind === 'arrive' ? details.messageId : -1, inputId, effect, to });
      }
    }
    return transitions.sort((a, b) => a.inputId - b.inputId);
  }

  #nodeIndexOf(local: number): number {
    return this.#options.locals.states.item(local).nodeIndex;
  }

  #enter(local: number, usage: number): void {
    const key = `${local} ${usage}`;
    if (this.#seen.has(key)) return;
    this.#seen.add(key);
    if ((this.#options.locals.states.item(local).waiting?.told.length ?? 0) > MAX_REPLAYED_INPUTS)
      this.#isUnbounded = true;
    this.#reached.add(local);
    this.#entries.push({ local, page: usage, tried: new Set() });
  }

  #send(messageId: number): void {
    if (this.#known.has(messageId)) return;
    this.#known.add(messageId);
    const { locals } = this.#options;
    (this.#messageIds[locals.nodes.indexOf(locals.envelopes.item(messageId).to)] ??= []).push(messageId);
  }

  /** The enabled inputs not yet explored from this entry, each with the resulting budget usage. */
  #untried({ local, page, tried }: Entry): readonly (readonly [inputId: number, page: number])[] {
    const { locals, spontaneousIn } = this.#options;
    const found: (readonly [number, number])[] = [];
    for (const messageId of this.#messageIds[this.#nodeIndexOf(local)] ?? []) {
      const inputId = locals.arrivalOf(messageId);
      if (!tried.has(inputId) && this.#canReceive(local, messageId)) found.push([inputId, page]);
    }
    for (const enabled of spontaneousIn(local)) {
      const next = tried.has(enabled.inputId) ? -1 : this.#charge(page, enabled.counts);
      if (next >= 0) found.push([enabled.inputId, next]);
    }
    return found;
  }

  #canReceive(local: number, messageId: number): boolean {
    const { locals } = this.#options;
    if (!locals.canReceive(local, messageId)) return false;
    const request = locals.requestOf(messageId);
    return request === undefined || (this.#sent.get(local)?.has(request) ?? false);
  }

  #missing(): (readonly [local: number, inputId: number])[] {
    const { locals } = this.#options;
    const wanted = new Map<string, readonly [number, number]>();
    for (const entry of this.#entries) {
      for (const [inputId] of this.#untried(entry)) {
        if (!locals.movesOf(entry.local, inputId)) wanted.set(`${entry.local} ${inputId}`, [entry.local, inputId]);
      }
    }
    return [...wanted.values()];
  }

  /** Follows every unexplored transition whose code has been run. Returns whether there were any. */
  #advance(): boolean {
    let hasGrown = false;
    for (const entry of this.#entries.slice()) {
      for (const [inputId, usage] of this.#untried(entry)) {
        if (!this.#options.locals.movesOf(entry.local, inputId)) continue;
        entry.tried.add(inputId);
        this.#tried.set(entry.local, (this.#tried.get(entry.local) ?? new Set()).add(inputId));
        this.#take(entry.local, inputId, usage);
        hasGrown = true;
      }
    }
    return hasGrown;
  }

  /** Returns the usage id after charging these budgets, or -1 if one is exhausted. */
  #charge(usage: number, counts: readonly Budget[]): number {
    return this.#budgets.spend(usage, this.#budgets.cost(counts));
  }

  #take(local: number, inputId: number, usage: number): void {
    const { locals, crashesIn } = this.#options;
    for (const move of locals.movesOf(local, inputId) ?? []) {
      const { to, messageIds, afterEffects } = locals.moves[move] as Move;
      const crashes = afterEffects === undefined ? [[]] : crashesIn(local);
      for (const counts of crashes) {
        const next = this.#charge(usage, counts);
        if (next >= 0) this.#enter(to, next);
      }
      this.#propagateSent(local, to, messageIds);
      for (const messageId of messageIds) this.#send(messageId);
    }
  }

  /** For a message in flight after the setup, marks it (or the request that it answers) as sent. */
  #markSentInSetup(messageId: number): void {
    const { locals, start } = this.#options;
    const details = locals.envelopes.item(messageId);
    if (details.kind === 'client') return;
    const [sender, request] =
      details.kind === 'reply' ? [details.to, locals.requestOf(messageId)] : [details.from, messageId];
    const local = start[locals.nodes.indexOf(sender)];
    if (local !== undefined && request !== undefined)
      this.#sent.set(local, (this.#sent.get(local) ?? new Set()).add(request));
  }

  /** Propagates the messages sent before and during a step to all later states. */
  #propagateSent(from: number, to: number, messageIds: readonly number[]): void {
    this.#successors.set(from, (this.#successors.get(from) ?? new Set()).add(to));
    const worklist = [[to, [...(this.#sent.get(from) ?? []), ...messageIds]] as const];
    for (let item = worklist.pop(); item; item = worklist.pop()) {
      const [local, inherited] = item;
      const known = this.#sent.get(local) ?? new Set();
      this.#sent.set(local, known);
      const added = inherited.filter((messageId) => !known.has(messageId));
      if (added.length === 0) continue;
      for (const messageId of added) known.add(messageId);
      for (const next of this.#successors.get(local) ?? []) worklist.push([next, added] as const);
    }
  }
}

/** `step` events only carry internal state. Effects and writes have their own events. */
function isObservable(event: TraceEvent): boolean {
  return event.kind !== 'step';
}

/** Splits the local states until all members of a class have the same effects and successor classes. */
function refinePartition(
  locals: readonly number[],
  transitions: ReadonlyMap<number, readonly Transition[]>,
  labelOf: (local: number) => string,
): ReadonlyMap<number, number> {
  let classes = partitionBy(locals, labelOf);
  for (let count = 0; ;) {
    const before = classes;
    const signature = (local: number): string => {
      const classId = before.get(local) as number;
      const steps = (transitions.get(local) ?? []).flatMap(({ inputId, effect, to }) => {
        const next = before.get(to) as number;
        return effect === 0 && next === classId ? [] : [`${inputId}:${effect}:${next}`];
      });
      return `${classId}|${steps.join()}`;
    };
    classes = partitionBy(locals, signature);
    const size = new Set(classes.values()).size;
    if (size === count) return classes;
    count = size;
  }
}

function partitionBy(locals: readonly number[], keyOf: (local: number) => string): ReadonlyMap<number, number> {
  const numbers = new Interner<null>();
  return new Map(locals.map((local) => [local, numbers.idOf(keyOf(local), () => null)]));
}

/** For each class, finds the messages that have an effect in it or in any class reachable from it. */
function findLiveMessages(
  representatives: readonly number[],
  transitions: ReadonlyMap<number, readonly Transition[]>,
  classes: ReadonlyMap<number, number>,
): readonly ReadonlySet<number>[] {
  const steps = representatives.map((local, classId) =>
    (transitions.get(local) ?? [])
      .map(({ to, ...transition }) => ({ ...transition, next: classes.get(to) as number }))
      .filter(({ effect, next }) => effect !== 0 || next !== classId),
  );
  const live = steps.map((list) => new Set(list.flatMap(({ messageId }) => (messageId >= 0 ? [messageId] : []))));
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false;
    for (const [classId, list] of steps.entries()) {
      const liveHere = live[classId] as Set<number>;
      const before = liveHere.size;
      for (const { next } of list) for (const messageId of live[next] as Set<number>) liveHere.add(messageId);
      if (liveHere.size > before) hasGrown = true;
    }
  }
  return live;
}
