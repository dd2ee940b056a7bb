import type { StepwiseRun } from '../../harness/cluster/replay.ts';
import type { ProtocolView } from '../../harness/cluster/scenario.ts';
import type { ScheduleStep } from '../../harness/cluster/schedule.ts';
import { isClient, type Milliseconds, type NodeId } from '../../harness/node/node.ts';
import type { ManualPlaySetup } from '../../harness/protocol/node-factory.ts';
import type { Obstacle } from '../../harness/protocol/obstacle.ts';
import { isFaultEvent, type Link, type TraceEvent } from '../../harness/trace/events.ts';

/** How long work may wait before the run counts as stalled. Recovering from a fault can take several timeouts. */
const WAIT_MAX_MS = { withoutFaults: 600, afterFaults: 1200 };

/** What is known about a live run that makes no progress. */
export interface Standstill {
  readonly obstacle: Obstacle | undefined;
  /** Whether it began before the run's first fault, so that no fault explains it. */
  readonly precedesFaults: boolean;
  readonly hasEverProgressed: boolean;
  /** Whether a node is down or a link is cut. */
  readonly needsRepair: boolean;
  /** Whether a message between servers was lost, in a protocol that need not resend it. */
  readonly hasFatalLoss: boolean;
}

/** Notices when a live run stops making progress. It reads only the run, so a replay comes to the same result. */
export class ProgressMonitor {
  readonly #view: ProtocolView;
  readonly #playSetup: ManualPlaySetup;
  readonly #run: StepwiseRun;
  readonly #clients: readonly NodeId[];
  #eventCount = 0;
  #lastStepAt: Milliseconds = 0;
  #lastApplied = 0;
  /** The leader that has been given a request since the last progress. */
  #askedLeader: NodeId | undefined;
  #isWaiting = false;
  /** How long work has waited since the last progress, without the time during which there was an obstacle. */
  #waitedMs: Milliseconds = 0;
  #obstacle: Obstacle | undefined;
  #hasProgressed = false;
  #hasHadFault = false;
  readonly #lossyLinks = new Map<string, Link>();
  #hasCutLinks = false;
  #precedesFaults = false;

  constructor(view: ProtocolView, playSetup: ManualPlaySetup, run: StepwiseRun) {
    this.#view = view;
    this.#playSetup = playSetup;
    this.#run = run;
    this.#clients = [...run.fleet.nodes.keys()].filter(isClient);
  }

  /** Call it for a fault that leaves no event in the trace, such as a delay. */
  noteFault(): void {
    this.#hasHadFault = true;
  }

  /** Call it after every step. `isIdle` says that no message, timer or write is left. */
  observe({ at, choice }: ScheduleStep, leader: NodeId | undefined, isIdle: boolean): void {
    const { fleet, run } = this.#run;
    if (this.#isWaiting && !this.#obstacle) this.#waitedMs += at - this.#lastStepAt;
    this.#lastStepAt = at;
    if (choice.do === 'inject') this.noteFault();
    if (choice.do === 'ask' && choice.node === leader) this.#askedLeader = leader;
    for (const event of run.trace.events.slice(this.#eventCount)) this.#read(event);
    this.#eventCount = run.trace.events.length;
    this.#obstacle = this.#findObstacle();
    this.#isWaiting =
      this.#clients.length > 0
        ? this.#clients.some((client) => !fleet.isFree(client))
        : leader === undefined || leader === this.#askedLeader;
    if (!this.#hasHadFault)
      this.#precedesFaults =
        this.#isWaiting && !this.#obstacle && (isIdle || this.#waitedMs >= WAIT_MAX_MS.withoutFaults);
  }

  /** Returns undefined while the run makes progress, or has nothing to do. */
  standstill(isIdle: boolean): Standstill | undefined {
    const isOverdue = this.#isWaiting && (isIdle || this.#waitedMs >= WAIT_MAX_MS.afterFaults);
    if (!this.#obstacle && !this.#precedesFaults && !isOverdue) return undefined;
    // Without an obstacle, the cluster should manage without the links that are still cut.
    const hasLoss = [...this.#lossyLinks.values()].some((link) => this.#obstacle ?? !this.#run.isCut(...link));
    return {
      obstacle: this.#obstacle,
      precedesFaults: this.#precedesFaults,
      hasEverProgressed: this.#hasProgressed,
      needsRepair: this.#hasCutLinks || [...this.#run.fleet.nodes.values()].some(({ isUp }) => !isUp),
      hasFatalLoss: hasLoss && this.#playSetup.needsReliableLinks === true,
    };
  }

  #read(event: TraceEvent): void {
    if (isFaultEvent(event) || event.kind === 'network') this.noteFault();
    if (event.kind === 'network' && !isClient(event.from) && !isClient(event.to))
      this.#lossyLinks.set(`${event.from} ${event.to}`, [event.from, event.to]);
    if (event.kind === 'links') this.#hasCutLinks = event.cut.length > 0;
    if (event.kind !== 'leave' || !this.#isProgress(event)) return;
    if (event.departure.kind === 'apply') this.#lastApplied = event.departure.index;
    this.#hasProgressed = true;
    this.#precedesFaults = false;
    this.#waitedMs = 0;
    this.#askedLeader = undefined;
  }

  /** Progress is a client's success. Without client nodes, it is a decision or a newly applied entry. */
  #isProgress({ node, departure: effect }: Extract<TraceEvent, { kind: 'leave' }>): boolean {
    if (this.#clients.length > 0)
      return effect.kind === 'answer' && isClient(node) && this.#view.isSuccess?.(effect.reply) !== false;
    return effect.kind === 'decide' || (effect.kind === 'apply' && effect.index > this.#lastApplied);
  }

  #findObstacle(): Obstacle | undefined {
    const { fleet } = this.#run;
    const states = fleet.states();
    let groups: (readonly NodeId[])[] = [];
    for (const node of states.keys()) {
      const reached = groups.filter((group) => group.some((other) => !this.#run.isCut(node, other)));
      groups = [...groups.filter((group) => !reached.includes(group)), [...reached.flat(), node]];
    }
    const clientStates = this.#clients.map((client) => fleet.node(client).recorded);
    try {
      return this.#playSetup.findObstacle?.({ servers: fleet.servers, states, groups, clientStates });
    } catch {
      // The learner's code may have left a state malformed.
      return undefined;
    }
  }
}
