import { instantDisk } from '../disk/disk.ts';
import { cutBetween } from '../faults/faults.ts';
import type { Milliseconds, NodeId } from '../node/node.ts';
import type { Checker } from '../trace/checker.ts';
import type { Link, TraceEvent } from '../trace/events.ts';
import { fastMachine, Fleet, openFleet, type FleetOptions } from './fleet.ts';
import { outsideMicrotasks } from './guard.ts';
import { isPrompt, type HeldNode } from './held-node.ts';
import { Judge } from './judge.ts';
import {
  keyOf,
  nextSteps,
  possibleFaults,
  type Contradict,
  type NextStep,
  type Planned,
  type RequestsAfter,
  type Situation,
} from './next-steps.ts';
import type { Choice, Schedule, ScheduleStep } from './schedule.ts';
import { runOf, type Run } from './simulation.ts';
import type { Due, Parcel, Surroundings } from './surroundings.ts';

export interface OpenRunOptions extends Pick<
  FleetOptions,
  'seed' | 'servers' | 'clients' | 'adversaries' | 'clockRates' | 'start' | 'open'
> {
  readonly checkers: readonly Checker[];
  /**
   * As in exploration: writes take no time and are no steps of their own, and neither is the
   * machine's work, but for the timers that may fire by themselves.
   */
  readonly atOnce?: { readonly mayFire: (timer: string) => boolean };
  readonly requests?: RequestsAfter;
  readonly contradict?: Contradict;
  /** No step crashes a node. */
  readonly neverCrashes?: true;
}

export interface ReplayOptions extends OpenRunOptions {
  readonly schedule: Schedule;
}

/** Does to fresh servers what a schedule says. */
export async function replay({ schedule, ...options }: ReplayOptions): Promise<Run> {
  const open = await OpenRun.begin(options);
  await open.play(schedule);
  open.close();
  return open.run;
}

/**
 * A run that goes on with whatever is done to its servers, step by step, without clock or network. A step that is not possible, since what led
 * to it was left out, is passed over.
 */
export class OpenRun implements Surroundings {
  readonly #fleet: Fleet;
  readonly #judge: Judge;
  readonly #options: OpenRunOptions;
  /** The steps that were possible. */
  readonly #played: ScheduleStep[] = [];
  /** With how many steps the servers had taken before it. */
  #inHand: { readonly step: ScheduleStep; readonly before: number } | undefined;
  #now: Milliseconds = 0;
  /** Whatever was sent may arrive, at any time and any number of times. */
  readonly #parcels = new Map<string, Extract<Due, { kind: 'parcel' }>>();
  /** Links between servers that bring nothing, either way. */
  #cut: readonly Link[] = [];
  readonly #calls = new Map<string, Due>();
  readonly #works: Extract<Due, { kind: 'timer' }>[] = [];
  readonly #writes = new Map<NodeId, Extract<Due, { kind: 'written' }>>();
  /** What is to come about by itself, and when it would if time went by. */
  readonly #planned: Planned[] = [];

  /** All nodes are there, and nothing has happened to them. */
  static async begin(options: OpenRunOptions): Promise<OpenRun> {
    const judge = new Judge(options.checkers);
    const fleetOptions: FleetOptions = {
      ...options,
      disk: instantDisk,
      machine: fastMachine,
      exchangeStates: false,
      onEvent: (event) => judge.onEvent(event),
    };
    return new OpenRun(fleetOptions, await openFleet(fleetOptions), judge, options);
  }

  private constructor(fleetOptions: FleetOptions, held: readonly HeldNode[], judge: Judge, options: OpenRunOptions) {
    this.#judge = judge;
    this.#options = options;
    this.#fleet = new Fleet(fleetOptions, held, this);
  }

  /** As far as it has come. */
  get run(): Run {
    return { ...runOf(this.#options.seed, this.#judge, this.#fleet), schedule: this.#played };
  }

  close(): void {
    this.#fleet.close();
  }

  async play(schedule: Schedule): Promise<void> {
    const steps = schedule.values();
    while (await outsideMicrotasks(() => this.#playSynchronously(steps))) await this.#fleet.settle();
  }

  /** What could happen now, but for `faults`. */
  next(): readonly NextStep[] {
    return this.#fleet.hasStopped() ? [] : nextSteps(this.#situation);
  }

  /** What could go wrong besides; nobody would think of that at each step. */
  faults(): readonly NextStep[] {
    return this.#fleet.hasStopped() ? [] : possibleFaults(this.#situation);
  }

  get #situation(): Situation {
    const { requests = () => [], contradict = () => undefined, neverCrashes = false } = this.#options;
    const parcels = [...this.#parcels.values()]
      .filter((due) => this.#fleet.isAwaited(due) && !this.#isCut(due.parcel.from, due.parcel.to))
      .map(({ parcel }) => parcel);
    const planned = this.#planned.filter(({ due }) => this.#fleet.isAwaited(due));
    return {
      fleet: this.#fleet,
      now: this.#now,
      played: this.#played,
      parcels,
      planned,
      isCut: (a, b) => this.#isCut(a, b),
      requests,
      contradict,
      neverCrashes,
    };
  }

  /** Returns true when it stopped because the code's answer must come first. */
  #playSynchronously(steps: Iterator<ScheduleStep>): boolean {
    const fleet = this.#fleet;
    for (;;) {
      if (fleet.isOpen()) return true;
      if (this.#options.atOnce && this.#works.length + this.#writes.size > 0 && !fleet.hasStopped()) {
        this.#finishOne();
        continue;
      }
      this.#keepStep();
      if (fleet.hasStopped()) return false;
      const next = steps.next();
      if (next.done) return false;
      const step = next.value;
      this.#inHand = { step, before: fleet.schedule.length };
      this.#now = step.at;
      fleet.nextStep = step.id;
      this.#perform(step);
    }
  }

  /** The step in hand is over, with all that it has led to: it counts if it was possible. */
  #keepStep(): void {
    if (this.#inHand && this.#fleet.schedule.length > this.#inHand.before) this.#played.push(this.#inHand.step);
    this.#inHand = undefined;
  }

  #perform({ choice }: ScheduleStep): void {
    const fleet = this.#fleet;
    switch (choice.do) {
      case 'start':
        return fleet.start(choice.node);
      case 'deliver':
        return this.#deliver(this.#parcels.get(keyOf(choice)));
      case 'lose':
        return this.#lose(this.#parcels.get(keyOf(choice)), choice);
      case 'give-up':
        return this.#handle(this.#calls.get(keyOf(choice)));
      case 'fire':
        if (fleet.node(choice.node).timers.has(choice.timer)) fleet.fire(choice.node, choice.timer);
        return;
      case 'written':
        return this.#finishWrite(choice.node);
      case 'ask':
        return fleet.ask(choice.node, choice.message);
      case 'inject':
        return fleet.inject(choice.from, choice.to, choice.message);
      case 'crash':
        if (!this.#options.neverCrashes) fleet.crash(choice.node, choice.afterEffects);
        return;
      case 'disarm':
        return fleet.disarm(choice.node);
      case 'restart':
        return fleet.restart(choice.node);
      case 'note':
        return fleet.note(choice.text);
      case 'cut': {
        const others =
          choice.from === undefined ? fleet.servers.filter((other) => other !== choice.node) : [choice.from];
        const more = others
          .filter((other) => !this.#isCut(choice.node, other))
          .map((other) => [choice.node, other] as const);
        return this.#connect(choice, [...this.#cut, ...more]);
      }
      case 'heal':
        return this.#connect(
          choice,
          this.#cut.filter((link) => !link.includes(choice.node)),
        );
    }
  }

  /** As in a simulated network, what was under way when its link was cut can arrive once that is healed. */
  #deliver(due: Extract<Due, { kind: 'parcel' }> | undefined): void {
    if (due && !this.#isCut(due.parcel.from, due.parcel.to)) this.#fleet.handle(due);
  }

  #lose(due: Extract<Due, { kind: 'parcel' }> | undefined, choice: Choice): void {
    if (due && this.#parcels.delete(keyOf(due.parcel.name))) this.#fleet.pass(choice, this.#toldOf('lost', due.parcel));
  }

  #toldOf(what: 'lost' | 'cut', { from, to, label }: Parcel): Extract<TraceEvent, { kind: 'network' }> {
    return { kind: 'network', at: this.#now, what, from, to, message: label };
  }

  /** Not a step where nothing changes. */
  #connect(choice: Choice, links: readonly Link[]): void {
    if (links.length === this.#cut.length) return;
    this.#cut = links;
    const all = cutBetween([], this.#fleet.servers);
    const [cut, up] = [all.filter((link) => this.#isCut(...link)), all.filter((link) => !this.#isCut(...link))];
    this.#fleet.pass(choice, { kind: 'links', at: this.#now, cut, up });
  }

  #isCut(a: NodeId, b: NodeId): boolean {
    return this.#cut.some((link) => link.includes(a) && link.includes(b));
  }

  #handle(due: Due | undefined): void {
    if (due) this.#fleet.handle(due);
  }

  #finishWrite(node: NodeId): void {
    const due = this.#writes.get(node);
    this.#writes.delete(node);
    if (due) this.#fleet.handle(this.#options.atOnce ? { ...due, isInstant: true } : due);
  }

  #finishOne(): void {
    const work = this.#works.shift();
    if (work) return this.#fleet.handle({ ...work, isInstant: true });
    const [node] = this.#writes.keys();
    if (node !== undefined) this.#finishWrite(node);
  }

  now(): Milliseconds {
    return this.#now;
  }

  post(parcel: Parcel): void {
    if (this.#isCut(parcel.from, parcel.to)) return this.#fleet.record(this.#toldOf('cut', parcel));
    this.#parcels.set(keyOf(parcel.name), { kind: 'parcel', parcel });
  }

  plan(afterMs: Milliseconds, due: Due): void {
    this.#planned.push({ due, at: this.#now + afterMs });
    if (due.kind === 'written') this.#writes.set(due.node.id, due);
    if (due.kind === 'timer' && isPrompt(due.name) && this.#options.atOnce && !this.#options.atOnce.mayFire(due.name))
      this.#works.push(due);
    if (due.kind === 'give-up') this.#calls.set(keyOf(due.name), due);
  }
}
