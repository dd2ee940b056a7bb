import type { StepwiseRun } from '../../harness/cluster/replay.ts';
import type { ProtocolView } from '../../harness/cluster/scenario.ts';
import type { ScheduleStep } from '../../harness/cluster/schedule.ts';
import { isClient, type Milliseconds, type NodeId } from '../../harness/node/node.ts';
import type { ManualPlaySetup } from '../../harness/protocol/node-factory.ts';
import type { Obstacle } from '../../harness/protocol/obstacle.ts';
import { isFaultEvent, type Link, type TraceEvent } from '../../harness/trace/events.ts';
import { TEXT } from '../report/views/shared-texts.ts';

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

interface Circumstances {
  readonly runsLearnerCode: boolean;
  readonly hasRandomFaults: boolean;
}

/** Says why a live run makes no progress, and what to press. It names a cause only if the run proves it. */
export function explainStandstill(standstill: Standstill, { runsLearnerCode, hasRandomFaults }: Circumstances): string {
  const { obstacle, precedesFaults, hasEverProgressed, needsRepair, hasFatalLoss } = standstill;
  if (precedesFaults)
    return `The cluster makes no progress, and no fault has caused that. ${runsLearnerCode ? 'Your code may be unfinished: grade it to see what is missing.' : `Press ${TEXT.startOver}.`}`;
  if (runsLearnerCode && !hasEverProgressed)
    return `${obstacle ? `${obstacle.reason} But your code made no progress before that either.` : 'Your code has made no progress in this run.'} Press ${TEXT.startOver}, and grade it if it also stalls without faults.`;
  if (obstacle && hasFatalLoss)
    return `${obstacle.reason} Repair won't resend the lost messages, so press ${TEXT.startOver}.`;
  if (obstacle) return `${obstacle.reason} Press ${obstacle.isPermanent ? TEXT.startOver : 'Repair'}.`;
  const advice = runsLearnerCode ? ' The cause may be in your code: grade it to find out.' : '';
  if (hasFatalLoss)
    return `No request finishes. Messages were lost, and this task doesn't require resending them, so one gap can block all later requests. Press ${TEXT.startOver}.${advice}`;
  if (hasRandomFaults)
    return 'The cluster makes no progress at the moment. Turn off Random faults and press Repair, to see whether it recovers.';
  return needsRepair
    ? `The cluster makes no progress. Press Repair, to see whether it recovers.${advice}`
    : `Everything is repaired, but the cluster has not recovered yet. Press ${TEXT.startOver} if it doesn't.${advice}`;
}
