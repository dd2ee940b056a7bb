import { messageKey, type PlannedEvent } from '../../harness/cluster/next-steps.ts';
import type { StepwiseRun } from '../../harness/cluster/replay.ts';
import type { ProtocolView } from '../../harness/cluster/scenario.ts';
import type { Choice, ScheduleStep } from '../../harness/cluster/schedule.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { isClient, type Milliseconds } from '../../harness/node/node.ts';
import type { ManualPlaySetup } from '../../harness/protocol/node-factory.ts';
import type { MessageInFlight, MessagesInFlight } from './messages-in-flight.ts';

// Delaying or duplicating a message only changes what the autopilot will choose. A timer never fires early, because a
// correct design may rely on a lease. Traces don't record timers, so only live runs can show timeouts.

const WRITE_MS = 3;
const REQUEST_INTERVAL_MS = 70;
const REQUESTS_PER_READ = 3;
const FAULT_INTERVAL_MS = 250;
const LOSS_RATE = 0.05;

/** What happens in a running cluster besides its own messages and timers. */
export interface Workload {
  readonly hasRequests: boolean;
  readonly hasFaults: boolean;
}

export interface TimedChoice {
  readonly at: Milliseconds;
  readonly choice: Choice;
  /** The copy of the message that the choice is about. */
  readonly arrow?: number;
}

/** Chooses a played run's next step by a simulated clock, so that the cluster runs by itself. */
export class Autopilot {
  readonly #view: ProtocolView;
  readonly #playSetup: ManualPlaySetup;
  readonly #run: StepwiseRun;
  readonly #messages: MessagesInFlight;
  /** Timers that were overdue when the clock took over, and have been started again. */
  readonly #restarted = new WeakMap<PlannedEvent, PlannedEvent>();
  #requestCount = 0;
  #lastRequestAt = -Infinity;
  #lastFaultAt = -Infinity;

  constructor(view: ProtocolView, playSetup: ManualPlaySetup, run: StepwiseRun, messages: MessagesInFlight) {
    this.#view = view;
    this.#playSetup = playSetup;
    this.#run = run;
    this.#messages = messages;
  }

  /** Call it for every step that the run takes, whoever chose it. */
  observe({ at, choice }: ScheduleStep): void {
    if (choice.do === 'ask') [this.#requestCount, this.#lastRequestAt] = [this.#requestCount + 1, at];
    if (['crash', 'restart', 'cut', 'heal'].includes(choice.do)) this.#lastFaultAt = at;
  }

  /** Returns the earliest step that is due, or undefined if nothing will ever happen. */
  next({ hasRequests, hasFaults }: Workload): TimedChoice | undefined {
    const request = hasRequests ? this.#nextAutomaticRequest() : undefined;
    const fault = hasFaults ? this.#nextFault() : undefined;
    const candidates: readonly TimedChoice[] = [
      ...this.#run.plannedEvents().flatMap((event) => this.#choiceFor(event)),
      ...this.#messages.all.map((message) => this.#fateOf(message, hasFaults)),
      ...(request ? [{ at: this.#lastRequestAt + REQUEST_INTERVAL_MS, choice: request }] : []),
      ...(fault ? [{ at: this.#lastFaultAt + FAULT_INTERVAL_MS, choice: fault }] : []),
    ];
    const [first] = candidates.toSorted((a, b) => a.at - b.at);
    return first && { ...first, at: Math.max(first.at, this.#run.now()) };
  }

  /** Returns a request for a free client. Without clients, it goes to the leader, or else to any server that is up. */
  request(isWrite = true): Choice | undefined {
    const { fleet } = this.#run;
    const count = this.#requestCount;
    const requests = this.#playSetup.requests(count);
    const clients = [...fleet.nodes.keys()].filter(isClient);
    const free = clients.filter((client) => fleet.isFree(client));
    const node = clients.length > 0 ? free[count % free.length] : (this.leader() ?? [...fleet.states().keys()][0]);
    // A protocol lists its write first.
    const message = isWrite || clients.length === 0 ? requests[0] : requests.at(-1);
    return node === undefined || message === undefined ? undefined : { do: 'ask', node, message };
  }

  /** Crashing the current proposer would cause no round change, because it has already sent its proposal. */
  crashOfNextProposer(): Choice | undefined {
    const node = this.#playSetup.nextProposer?.(this.#run.fleet.states());
    return node === undefined ? undefined : { do: 'crash', node };
  }

  /** Returns the event with the times that the clock uses for it. */
  timingOf(event: PlannedEvent): PlannedEvent {
    return this.#restarted.get(event) ?? event;
  }

  leader(): string | undefined {
    try {
      return this.#view.leader(this.#run.fleet.states());
    } catch {
      // The learner's code may have left a state malformed.
      return undefined;
    }
  }

  #nextAutomaticRequest(): Choice | undefined {
    const request = this.request(this.#requestCount % REQUESTS_PER_READ !== REQUESTS_PER_READ - 1);
    return request?.do === 'ask' && (isClient(request.node) || request.node === this.leader()) ? request : undefined;
  }

  #choiceFor(event: PlannedEvent): readonly TimedChoice[] {
    const { pending, since } = event;
    if (pending.kind === 'written') return [{ at: since + WRITE_MS, choice: { do: 'written', node: pending.node.id } }];
    const now = this.#run.now();
    // A shrunk run leaves timers overdue. They would all fire at the same instant.
    if (this.timingOf(event).at < now) this.#restarted.set(event, { pending, since: now, at: now + event.at - since });
    const { at } = this.timingOf(event);
    if (pending.kind === 'give-up') return [{ at, choice: { do: 'give-up', ...pending.name } }];
    return pending.kind === 'timer' ? [{ at, choice: { do: 'fire', node: pending.node.id, timer: pending.name } }] : [];
  }

  #fateOf({ arrow, envelope, sentAt, dueAt }: MessageInFlight, hasFaults: boolean): TimedChoice {
    const { name, from, to } = envelope;
    const isRandomlyLost = hasFaults && randomFor(1, `loss ${messageKey(name)}`).chance(LOSS_RATE);
    if (isRandomlyLost || this.#run.isCut(from, to))
      return { arrow, at: Math.floor((sentAt + dueAt) / 2), choice: { do: 'lose', ...name } };
    const isAwaited = this.#run.fleet.isAwaited({ kind: 'envelope', envelope });
    return { arrow, at: dueAt, choice: { do: isAwaited ? 'deliver' : 'lose', ...name } };
  }

  /** Crashes or isolates one server, or repairs one. Most of the time, a majority can make progress. */
  #nextFault(): Choice | undefined {
    const { fleet } = this.#run;
    const { servers } = fleet;
    const random = randomFor(1, `fault ${this.#lastFaultAt}`);
    const cutCount = (node: string): number =>
      servers.filter((other) => other !== node && this.#run.isCut(node, other)).length;
    const down = servers.filter((node) => !fleet.node(node).isUp);
    const mostCut = servers.toSorted((a, b) => cutCount(b) - cutCount(a)).find((node) => cutCount(node) > 0);
    const repairs: readonly Choice[] = [
      ...down.map((node) => ({ do: 'restart', node }) as const),
      ...(mostCut === undefined ? [] : [{ do: 'heal', node: mostCut } as const]),
    ];
    const { neverCrashes, hasPassiveServers } = this.#playSetup;
    const faults = servers
      .filter((node) => !down.includes(node))
      .flatMap((node): readonly Choice[] => [
        ...(neverCrashes ? [] : [{ do: 'crash', node } as const]),
        ...(!hasPassiveServers && cutCount(node) < servers.length - 1 ? [{ do: 'cut', node } as const] : []),
      ]);
    const isRepairDue = repairs.length > 1 || faults.length === 0 || (repairs.length > 0 && random.chance(0.7));
    const choices = isRepairDue ? repairs : faults;
    return choices.length === 0 ? undefined : random.pick(choices);
  }
}
