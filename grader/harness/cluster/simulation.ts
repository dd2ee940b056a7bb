import { validateAdversaries } from '../adversary/validate-adversaries.ts';
import { fastDisk } from '../disk/disk.ts';
import { cutBetween, type FaultAction } from '../fault-injection/fault-schedule.ts';
import { canonicalText } from '../kernel/plain.ts';
import { randomFor } from '../kernel/random.ts';
import { calmNetwork } from '../network/network.ts';
import type { Milliseconds, NodeId } from '../node/node.ts';
import type { Checker } from '../trace/checker.ts';
import { CLIENTS_STOP_NOTE } from '../trace/notes.ts';
import type { Link, StateCopy } from '../trace/events.ts';
import type { Trace } from '../trace/trace.ts';
import { wrong } from '../trace/wrong-fact.ts';
import { defaultRunLimits, startCluster, type RunLimitExceeded, type RunLimits, type Cluster } from './cluster.ts';
import { conditionHolds, valueAt, type Condition } from './script-step.ts';
import { checkConvergence } from './convergence-check.ts';
import {
  generateRunConditions,
  clientsOf,
  serversOf,
  type RunConditions,
  type TimedRequest,
} from './run-conditions.ts';
import { fastMachine, type Fleet, type NodeError } from './fleet.ts';
import type { OpenNode } from './hosted-node.ts';
import { Judge, type RunViolation } from './judge.ts';
import type { ObservedRun, Reaction, Reactions } from './reactions.ts';
import type { Schedule } from './schedule.ts';
import type { ProtocolView, Scenario, ScriptStep } from './scenario.ts';
import { LivenessCheck, runningServers, type LivenessCheckOptions } from './liveness-check.ts';
import { searchTiming } from './search/phase.ts';
import { runSearch } from './search/search.ts';

/**
 * The result of a run. At most one of `broken` (a rule was violated), `error` (node code failed) and `exceeded` (a limit
 * was exceeded) is set, and none if the run passed.
 */
export interface Run {
  readonly seed: number;
  readonly trace: Trace;
  readonly broken?: RunViolation;
  readonly error?: NodeError;
  readonly exceeded?: RunLimitExceeded;
  /** The number of events that nodes handled. */
  readonly handled: number;
  readonly servers: readonly NodeId[];
  /** The steps taken, for replay. */
  readonly schedule: Schedule;
  /** The network options, faults and requests used. Absent for a replay. */
  readonly conditions?: RunConditions;
}

export function hasFailed({ broken, error, exceeded }: Run): boolean {
  return broken !== undefined || error !== undefined || exceeded !== undefined;
}

/**
 * Assembles a run's result from its `Judge`, which records and checks the trace, and its `Fleet`, which runs the nodes.
 */
export function runOf(
  seed: number,
  { trace, broken }: Judge,
  { servers, handled, schedule, error }: Fleet,
  exceeded: RunLimitExceeded | null = null,
): Run {
  return {
    seed,
    servers,
    trace,
    handled,
    schedule,
    ...(broken && { broken }),
    ...(error && { error }),
    ...(exceeded && { exceeded }),
  };
}

export interface SimulationOptions {
  readonly scenario: Scenario;
  readonly seed: number;
  /** Instantiates a node's code. */
  readonly open: OpenNode;
  readonly protocol: ProtocolView;
  readonly checkers: readonly Checker[];
  /** Replace a node's state with a copy before each event, to expose references held outside the state. */
  readonly exchangeStates?: boolean;
  readonly limits?: RunLimits;
  /** Overrides the conditions that would be generated from the seed. */
  readonly conditions?: RunConditions;
  /** Called before each step of the script, with the length of the trace so far. */
  readonly onScriptStep?: ((traceLength: number) => void) | undefined;
}

/** Runs one scenario once, from one seed. */
export async function runScenario(options: SimulationOptions): Promise<Run> {
  const { scenario, seed, open, checkers } = options;
  validateAdversaries(scenario.adversaries ?? {}, serversOf(scenario), scenario.f);
  const conditions = options.conditions ?? generateRunConditions(scenario, seed);
  const timing = scenario.search && searchTiming;
  const judge = new Judge(checkers);
  const cluster = await startCluster({
    seed,
    servers: serversOf(scenario),
    clients: clientsOf(scenario),
    clockRates: scenario.clockRates ?? {},
    adversaries: scenario.adversaries ?? {},
    open,
    start: scenario.start ?? {},
    network: { ...calmNetwork, ...timing?.network, ...conditions.network },
    disk: { ...fastDisk, ...timing?.disk, ...scenario.disk },
    machine: { ...fastMachine, ...scenario.machine },
    manualTimers: scenario.manualTimers ?? [],
    doublesClients: options.protocol.doublesClients ?? false,
    exchangeStates: options.exchangeStates ?? false,
    limits: options.limits ?? defaultRunLimits,
    onEvent: (event) => judge.onEvent(event),
  });
  const run = await new Simulation({ ...options, conditions }, cluster, judge).run();
  cluster.fleet.close();
  return { ...run, conditions };
}

class Simulation {
  readonly #options: SimulationOptions & { readonly conditions: RunConditions };
  readonly #cluster: Cluster;
  readonly #judge: Judge;
  readonly #servers: readonly NodeId[];
  #requestCount = 0;

  constructor(options: SimulationOptions & { readonly conditions: RunConditions }, cluster: Cluster, judge: Judge) {
    this.#options = options;
    this.#cluster = cluster;
    this.#judge = judge;
    this.#servers = cluster.fleet.servers;
  }

  async run(): Promise<Run> {
    const { scenario, seed } = this.#options;
    // Deliver the start events before the scenario's scripted steps begin.
    await this.#cluster.run(0);
    for (const step of scenario.script ?? []) {
      if (this.#isOver()) break;
      this.#options.onScriptStep?.(this.#judge.trace.events.length);
      await this.#perform(step);
    }
    const { faults, idle, reactions, search } = scenario;
    const { phases = [] } = this.#options.conditions;
    if (search && !this.#isOver()) await this.#react((run) => runSearch(run, search(run), phases));
    if (faults || idle || reactions) await this.#runFaults((faults?.forMs ?? 0) + (idle?.busyMs ?? 0));
    if (idle && !this.#isOver()) await this.#stopClients(idle.quietMs);
    if (scenario.settleWithinMs !== undefined && !this.#isOver())
      await this.#healAndCheckLiveness(scenario.settleWithinMs);
    return runOf(seed, this.#judge, this.#cluster.fleet, this.#cluster.exceeded);
  }

  #isOver(): boolean {
    return this.#cluster.hasStopped || this.#judge.broken !== undefined;
  }

  // Scripted steps.

  async #perform(step: ScriptStep): Promise<void> {
    const cluster = this.#cluster;
    switch (step.do) {
      case 'connect':
        cluster.cut(cutBetween(step.groups, this.#servers));
        return;
      case 'timeout':
        cluster.fleet.fire(step.node, step.timer);
        return cluster.fleet.settle();
      case 'ask':
        cluster.fleet.ask(step.node, step.message);
        return cluster.fleet.settle();
      case 'inject':
        cluster.fleet.inject(step.from, step.to, step.message);
        return cluster.fleet.settle();
      case 'hold':
        return cluster.hold(step.from, step.to, step.duplicates);
      case 'release':
        return cluster.release(step.order, step.from);
      case 'wait':
        return cluster.run(cluster.time + step.ms);
      case 'free-timers':
        return cluster.freeTimers();
      case 'until':
        return this.#until(step);
      case 'expect':
        return this.#expect(step);
      case 'note':
        return cluster.fleet.note(step.text);
      default:
        this.#injectFault(step);
        return cluster.run(cluster.time);
    }
  }

  async #until(step: Extract<ScriptStep, { do: 'until' }>): Promise<void> {
    const isReached = (): boolean => step.all.every((condition) => conditionHolds(condition, this.#stateOf(condition)));
    await this.#cluster.run(this.#cluster.time + step.withinMs, isReached);
    if (!this.#isOver() && !isReached()) this.#expect({ ...step, do: 'expect' });
  }

  #expect(step: Extract<ScriptStep, { do: 'expect' }>): void {
    const failed = step.all.find((condition) => !conditionHolds(condition, this.#stateOf(condition)));
    if (!failed) return;
    const violation = {
      summary: step.otherwise,
      got: this.#describeUnmet(failed),
      expected: describeCondition(failed),
      nodes: [failed.node],
      // A value that is too high is not stuck, so nothing that it waits for is to blame.
      ...(isExceeded(failed, this.#stateOf(failed)) && { wrong: wrong.state(...failed.field.split('.')) }),
    };
    this.#judge.miss(step.rule, violation, failed.field);
  }

  #describeUnmet(condition: Condition): string {
    const { node, field } = condition;
    const { fleet } = this.#cluster;
    const actual = `${node} ${field} = ${canonicalText(valueAt(this.#stateOf(condition), field))}`;
    const running = runningServers(fleet);
    const facts = this.#options.protocol.describeUnmet?.(condition, running);
    if (facts === undefined) return actual;
    const down = this.#servers.filter((id) => !running.some((server) => server.id === id));
    return [actual, facts, ...(down.length > 0 ? [`not counting ${down.join(', ')} (down)`] : [])].join('; ');
  }

  #stateOf({ node }: Condition): StateCopy {
    return this.#cluster.fleet.node(node).recorded;
  }

  // Reactions.

  async #react(reactions: Reactions): Promise<void> {
    for (const reaction of reactions(this.#observe())) {
      await this.#performReaction(reaction);
      if (this.#isOver()) return;
    }
  }

  #observe(): ObservedRun {
    const { fleet } = this.#cluster;
    return {
      seed: this.#options.seed,
      servers: this.#servers,
      start: this.#options.scenario.start ?? {},
      events: this.#judge.trace.events,
      random: randomFor(this.#options.seed, 'reactions'),
      now: () => this.#cluster.time,
      state: (node) => (fleet.node(node).isUp ? fleet.node(node).recorded : undefined),
      disk: (node) => fleet.node(node).disk.contents,
      isFree: (node) => fleet.isFree(node),
    };
  }

  async #performReaction(reaction: Reaction): Promise<void> {
    switch (reaction.do) {
      case 'await':
        return this.#cluster.run(this.#cluster.time + reaction.withinMs, reaction.isReached);
      case 'fail': {
        const { do: _do, rule = this.#options.protocol.liveness, ...violation } = reaction;
        return this.#judge.miss(rule, violation);
      }
      case 'filter':
        this.#cluster.admits = reaction.admits;
        this.#cluster.onCut = reaction.onCut;
        return;
      case 'withhold':
        return this.#cluster.withhold(reaction.selects);
      case 'deliver':
        this.#cluster.fleet.handle({ kind: 'envelope', envelope: reaction.envelope });
        return this.#cluster.fleet.settle();
      case 'stabilize':
        return this.#cluster.stabilize();
      // Unlike a script's, these faults let no other event of the same instant come before the next reaction.
      case 'crash':
      case 'pause':
      case 'cut':
      case 'isolate':
        return this.#injectFault(reaction);
      default:
        return this.#perform(reaction);
    }
  }

  // Faults.

  /** Resolves a fault target, such as `leader`, to node ids. */
  #resolve(target: string): readonly NodeId[] {
    const { nodes } = this.#cluster.fleet;
    if (target === 'leader') return [this.#options.protocol.leader(this.#cluster.fleet.states()) ?? 'S1'];
    if (target === 'follower') return [this.#findFollower()];
    // Include nodes that are up, because a restart also cancels a crash scheduled with `afterEffects`.
    if (target === 'crashed') return [...nodes.keys()];
    if (target === 'paused') return this.#servers.filter((id) => nodes.get(id)?.isPaused);
    return [target];
  }

  /** Returns the first member that doesn't lead, or S1 if there is none. */
  #findFollower(): NodeId {
    const { protocol } = this.#options;
    const states = this.#cluster.fleet.states();
    const leader = protocol.leader(states);
    return (protocol.members?.(states) ?? this.#servers).find((id) => id !== leader) ?? 'S1';
  }

  #injectFault(action: FaultAction): void {
    switch (action.do) {
      case 'cut':
        return this.#cluster.cut(action.links);
      case 'heal':
        return this.#cluster.cut([]);
      case 'isolate':
        return this.#isolate(this.#resolve(action.node)[0] as NodeId, action.way);
      default:
        for (const node of this.#resolve(action.node)) this.#cluster.strike({ ...action, node });
    }
  }

  #isolate(node: NodeId, direction: 'both' | 'in' | 'out'): void {
    const others = this.#servers.filter((id) => id !== node);
    const outgoing: Link[] = direction === 'in' ? [] : others.map((to) => [node, to] as const);
    const incoming: Link[] = direction === 'out' ? [] : others.map((from) => [from, node] as const);
    this.#cluster.cut([...outgoing, ...incoming]);
  }

  async #runFaults(forMs: Milliseconds): Promise<void> {
    const { conditions, scenario } = this.#options;
    const cluster = this.#cluster;
    const from = cluster.time;
    for (const { atMs, action } of conditions.faults) cluster.at(from + atMs, () => this.#injectFault(action));
    for (const request of conditions.requests) cluster.at(from + request.atMs, () => this.#submitRequest(request));
    if (scenario.reactions && !this.#isOver()) await this.#react(scenario.reactions);
    if (!this.#judge.broken && cluster.time <= from + forMs) await cluster.run(from + forMs);
  }

  /** Pauses the client nodes, whose retries would be new commands, and lets the faults last for `quietMs`. */
  async #stopClients(quietMs: Milliseconds): Promise<void> {
    const cluster = this.#cluster;
    cluster.fleet.note(CLIENTS_STOP_NOTE);
    for (const node of clientsOf(this.#options.scenario)) cluster.strike({ do: 'pause', node });
    await cluster.run(cluster.time + quietMs);
  }

  /** Heals all faults and checks liveness. */
  async #healAndCheckLiveness(withinMs: Milliseconds): Promise<void> {
    const recoveries: FaultAction[] = [
      { do: 'heal' },
      { do: 'resume', node: 'paused' },
      { do: 'restart', node: 'crashed' },
    ];
    for (const action of recoveries) this.#injectFault(action);
    for (const node of this.#servers)
      for (const kind of ['slow-disk', 'slow-machine'] as const) this.#injectFault({ do: kind, node, byMs: 0 });
    const { protocol, scenario } = this.#options;
    if (scenario.stabilizes) this.#cluster.stabilize();
    const options: LivenessCheckOptions = {
      protocol,
      cluster: this.#cluster,
      judge: this.#judge,
      faulty: Object.keys(scenario.adversaries ?? {}),
      clients: scenario.mustAnswer ? clientsOf(scenario) : undefined,
      withinMs,
    };
    await (scenario.idle ? checkConvergence(options) : new LivenessCheck(options).run());
  }

  /** Submits the next workload request to its client, or to the leader if it has none. */
  #submitRequest({ client }: TimedRequest): void {
    const { scenario, protocol } = this.#options;
    const command = scenario.workload?.command(++this.#requestCount);
    const node = client ?? protocol.leader(this.#cluster.fleet.states());
    if (node !== undefined) this.#cluster.fleet.ask(node, command);
  }
}

function isExceeded({ field, is, atMost }: Condition, state: StateCopy): boolean {
  const [value, limit] = [valueAt(state, field), atMost ?? is];
  return typeof value === 'number' && typeof limit === 'number' && value > limit;
}

function describeCondition({ node, field, ...bounds }: Condition): string {
  const parts: string[] = [];
  if ('is' in bounds) parts.push(`= ${JSON.stringify(bounds.is)}`);
  if (bounds.atLeast !== undefined) parts.push(`>= ${bounds.atLeast}`);
  if (bounds.atMost !== undefined) parts.push(`<= ${bounds.atMost}`);
  return `${node} ${field} ${parts.join(' and ')}`;
}
