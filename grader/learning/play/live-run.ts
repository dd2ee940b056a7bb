import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { messageKey } from '../../harness/cluster/next-steps.ts';
import type { StepwiseRun } from '../../harness/cluster/replay.ts';
import { nodeOf, type Choice, type Schedule, type ScheduleStep } from '../../harness/cluster/schedule.ts';
import { canonicalText, isEqual } from '../../harness/kernel/plain.ts';
import type { Milliseconds, NodeId } from '../../harness/node/node.ts';
import { openManualRun } from '../../harness/protocol/manual-run.ts';
import type { ManualPlaySetup } from '../../harness/protocol/node-factory.ts';
import { nodeFactoryOf, adapterOf } from '../../harness/protocol/registry.ts';
import type { RunSetup } from '../../harness/protocol/run-setup.ts';
import { describeTimer } from '../../explain/transcript/describe-event.ts';
import type { DiagramPatch, RunningTimer } from '../../explain/diagram/diagram.ts';
import { escapeText } from '../../base/text/escape.ts';
import { Autopilot, type Workload } from './autopilot.ts';
import { MessagesInFlight, Rescheduler, type Reschedule } from './messages-in-flight.ts';
import { formatFull, OfferedActions, type Action, type OfferedAction } from './offered-actions.ts';
import { RunRecorder } from './run-recorder.ts';
import { ProgressMonitor, type Standstill } from './progress-monitor.ts';

/** A run keeps its whole history for undoing and replaying, so these limits bound its memory. */
const STEPS_MAX = 20_000;
const MESSAGES_IN_FLIGHT_MAX = 1000;
/** One `advance` takes at most this many steps, because faulty code may never let time pass. */
const STEPS_PER_ADVANCE_MAX = 200;
/** Shorter timers pace a node's own work, and are not drawn as timeouts. */
const TIMEOUT_MIN_MS = 60;
const BOOKKEEPING_FUNCTIONS = ['fresh', 'status', 'durableFields', 'digest'];

/** The settings of a played run, as plain data. */
export interface LiveRunSetup {
  /** Defaults to the protocol's cluster. */
  readonly runSetup?: RunSetup | undefined;
  /** False in a puzzle, where nothing happens unless the player chooses it. */
  readonly hasClock: boolean;
  /** The failed run that is being replayed. The messages that it sends and never delivers count as lost. */
  readonly failedSchedule?: Schedule | undefined;
  /** The delays and duplications to make again while the run is replayed. */
  readonly reschedules?: readonly Reschedule[] | undefined;
}

export interface LiveRunCode {
  readonly part: string;
  readonly open: OpenNode;
  /** Returns the learner's functions that were called since the last call. */
  readonly takeCalls: () => readonly string[];
  /** Called before each step, so that a step that hangs can be named. */
  readonly onStep: (index: number, node: NodeId | undefined) => void;
}

/** What has changed in a run since its last update. */
export interface RunUpdate {
  readonly patch: DiagramPatch;
  /** The schedule's steps from `firstStep`. */
  readonly firstStep: number;
  readonly steps: Schedule;
  readonly reschedules: readonly Reschedule[];
  /** The time of the autopilot's next step. Undefined if there is none. */
  readonly nextAt: Milliseconds | undefined;
  readonly limitReached: 'steps' | 'messages' | undefined;
  readonly abilities: {
    readonly canRequest: boolean;
    readonly canCrash: boolean;
    readonly hasLeader: boolean;
    readonly rotatesProposer: boolean;
  };
  readonly standstill: Standstill | undefined;
  /** The trace hash, as printed by `grade replay`. */
  readonly hash: string;
}

export type InspectedObject =
  | { readonly kind: 'node'; readonly node: NodeId }
  | { readonly kind: 'link'; readonly nodes: readonly [NodeId, NodeId] }
  /** `dueAt` tells a message's copies apart. */
  | { readonly kind: 'message'; readonly key: string; readonly dueAt: Milliseconds | undefined };

export interface Inspection {
  readonly actions: readonly OfferedAction[];
  /** Every field in a node's memory, or a message in full. */
  readonly details: readonly string[];
}

/** A run that the learner watches and interferes with. Everything that happens in it is a step of its schedule. */
export class LiveRun {
  readonly #code: LiveRunCode;
  readonly #setup: LiveRunSetup;
  readonly #playSetup: ManualPlaySetup;
  readonly #run: StepwiseRun;
  readonly #recorder: RunRecorder;
  readonly #messages = new MessagesInFlight();
  readonly #autopilot: Autopilot;
  readonly #progress: ProgressMonitor;
  readonly #rescheduler: Rescheduler;
  readonly #failedStepById: ReadonlyMap<number, ScheduleStep>;
  readonly #deliveredInFailure: ReadonlySet<string>;
  /** Whether every step so far is one of the failed run. */
  #isReplayingFailure: boolean;
  #reportedStepCount = 0;

  static async open(code: LiveRunCode, setup: LiveRunSetup): Promise<LiveRun> {
    const recorder = new RunRecorder();
    const run: StepwiseRun = await openManualRun(code.part, code.open, setup.runSetup, (envelope) =>
      recorder.onPost(envelope, run.run.trace.events),
    );
    recorder.draw(run.run);
    return new LiveRun(code, setup, run, recorder);
  }

  private constructor(code: LiveRunCode, setup: LiveRunSetup, run: StepwiseRun, recorder: RunRecorder) {
    this.#code = code;
    this.#setup = setup;
    this.#run = run;
    this.#recorder = recorder;
    const { view, byHand } = nodeFactoryOf(code.part);
    // `openManualRun` has rejected a part without one.
    this.#playSetup = byHand?.(code.part) as ManualPlaySetup;
    this.#autopilot = new Autopilot(view, this.#playSetup, run, this.#messages);
    this.#progress = new ProgressMonitor(view, this.#playSetup, run);
    this.#rescheduler = new Rescheduler(this.#messages, recorder.builder.messages, setup.reschedules ?? []);
    this.#isReplayingFailure = setup.failedSchedule !== undefined;
    this.#failedStepById = new Map(setup.failedSchedule?.map((step) => [step.id, step]));
    this.#deliveredInFailure = new Set(
      setup.failedSchedule?.flatMap(({ choice }) => (choice.do === 'deliver' ? [messageKey(choice)] : [])),
    );
  }

  get schedule(): Schedule {
    return this.#run.run.schedule;
  }

  get hasFailed(): boolean {
    return this.#run.fleet.hasStopped();
  }

  close(): void {
    this.#run.close();
  }

  /** Takes recorded steps. It skips those that are impossible, as they can be if the code has changed. */
  async replay(steps: Schedule): Promise<void> {
    for (const [i, step] of steps.entries()) {
      if (this.hasFailed) break;
      if (step.choice.do !== 'start') this.#endRow();
      this.#isReplayingFailure &&= isEqual(this.#failedStepById.get(step.id), step);
      await this.#take(step);
      if (steps[i + 1]?.choice.do !== 'start') this.#endRow();
      this.#rescheduler.repeatUpTo(this.schedule.length);
    }
    this.#endRow();
  }

  /** Takes the steps that are due by `untilMs`. Without a time, it takes one. */
  async advance(workload: Workload, untilMs?: Milliseconds): Promise<void> {
    for (let count = 0; count < (untilMs === undefined ? 1 : STEPS_PER_ADVANCE_MAX); count++) {
      const next = this.#next(workload);
      if (!next || next.at > (untilMs ?? Infinity)) return;
      await this.#choose(next.choice, next.at, next.arrow);
    }
  }

  /** `atMs` is the time on the learner's screen, which may lie between two steps. Returns whether it had an effect. */
  async act(action: Action, atMs: Milliseconds): Promise<boolean> {
    if (this.hasFailed) return false;
    const now = Math.max(this.#run.now(), Math.floor(atMs));
    if (action.do === 'delay' || action.do === 'duplicate') {
      const message = this.#messages.get(action.arrow);
      if (!message) return false;
      const { envelope, dueAt } = message;
      this.#rescheduler.add({
        change: action.do,
        stepCount: this.schedule.length,
        key: messageKey(envelope.name),
        dueAt,
        at: now,
      });
      return true;
    }
    const countBefore = this.schedule.length;
    const autopilot = this.#autopilot;
    const choices =
      action.do === 'choose'
        ? action.choices
        : [action.do === 'request' ? autopilot.request() : autopilot.crashOfNextProposer()];
    for (const choice of choices)
      if (choice) await this.#choose(choice, this.#timeFor(choice, now), 'arrow' in action ? action.arrow : undefined);
    return this.schedule.length > countBefore;
  }

  inspect(object: InspectedObject): Inspection {
    const offered = new OfferedActions(this.#run, this.#messages, this.#recorder.names);
    if (object.kind === 'link') return { actions: offered.ofLink(...object.nodes), details: [] };
    if (object.kind === 'node')
      return escapeLabels({
        actions: offered.ofNode(object.node, this.#playSetup.hasPassiveServers === true),
        details: this.#fieldsOf(object.node),
      });
    const message = this.#messages.find(object.key, object.dueAt);
    return escapeLabels({
      actions: message ? offered.ofMessage(message, this.#setup.hasClock) : [],
      details: message ? [this.#recorder.names.rename(formatFull(message.envelope))] : [],
    });
  }

  /** Returns the object and the button that make a choice, as in `S2: Crash`. Undefined if it isn't offered. */
  labelOf(choice: Choice): string | undefined {
    const node = nodeOf(choice);
    const [copy] = choice.do === 'lose' ? this.#messages.copiesOf(choice) : [];
    if (copy)
      return escapeText(
        `the message ${this.#recorder.names.rename(formatFull(copy.envelope))} to ${copy.envelope.to}: Drop`,
      );
    const { actions = [] } = node === undefined ? {} : this.inspect({ kind: 'node', node });
    const { label } = actions.find(({ action }) => action.do === 'choose' && isEqual(action.choices, [choice])) ?? {};
    return label && `${node}: ${label}`;
  }

  takeUpdate(workload: Workload): RunUpdate {
    const { run } = this.#run;
    const { requests, neverCrashes, hasPassiveServers, nextProposer } = this.#playSetup;
    const firstStep = this.#reportedStepCount;
    this.#reportedStepCount = run.schedule.length;
    return {
      patch: this.#recorder.take(run),
      firstStep,
      steps: run.schedule.slice(firstStep),
      reschedules: this.#rescheduler.made,
      nextAt: this.#next(workload)?.at,
      limitReached: this.#limitReached,
      abilities: {
        canRequest: requests(0).length > 0,
        canCrash: !neverCrashes,
        hasLeader: !hasPassiveServers,
        rotatesProposer: nextProposer !== undefined,
      },
      standstill:
        this.#setup.hasClock && !this.hasFailed && !this.#isReplayingFailure
          ? this.#progress.standstill(this.#isIdle)
          : undefined,
      hash: run.trace.hash(),
    };
  }

  get #isIdle(): boolean {
    return this.#messages.count === 0 && this.#run.plannedEvents().length === 0;
  }

  get #limitReached(): RunUpdate['limitReached'] {
    if (this.#messages.count > MESSAGES_IN_FLIGHT_MAX) return 'messages';
    return this.schedule.length >= STEPS_MAX ? 'steps' : undefined;
  }

  #next(workload: Workload): ReturnType<Autopilot['next']> {
    return this.#setup.hasClock && !this.hasFailed && !this.#limitReached ? this.#autopilot.next(workload) : undefined;
  }

  /**
   * Time passes until a chosen timer is due, because correct code may rely on that, as a lease does. Without a clock,
   * any other step takes a millisecond.
   */
  #timeFor(choice: Choice, now: Milliseconds): Milliseconds {
    const earliest = this.#setup.hasClock ? now : this.#run.now() + 1;
    if (choice.do !== 'fire' && choice.do !== 'give-up') return earliest;
    return Math.max(earliest, this.#run.next().find(({ step }) => isEqual(step.choice, choice))?.step.at ?? 0);
  }

  async #choose(choice: Choice, at: Milliseconds, arrow: number | undefined): Promise<void> {
    const countBefore = this.schedule.length;
    const wasReplayingFailure = this.#isReplayingFailure;
    this.#isReplayingFailure = false;
    await this.#take({ id: this.#run.fleet.nextStep, at, choice }, arrow);
    if (this.schedule.length === countBefore) this.#isReplayingFailure = wasReplayingFailure;
    this.#endRow();
  }

  async #take(step: ScheduleStep, chosenArrow?: number): Promise<void> {
    const { choice } = step;
    const { builder } = this.#recorder;
    const index = this.schedule.length;
    const copies = choice.do === 'deliver' || choice.do === 'lose' ? this.#messages.copiesOf(choice) : [];
    const arrow = chosenArrow ?? copies[0]?.arrow;
    this.#code.onStep(index, nodeOf(choice));
    await this.#run.play([step]);
    if (this.schedule.length === index) return;
    this.#autopilot.observe(step);
    const sent = this.#recorder.draw(this.#run.run, step, arrow);
    // The simulator knows one message, so a loss takes all of its copies.
    for (const copy of copies.filter((one) => one.arrow === arrow || choice.do === 'lose')) {
      this.#messages.remove(copy.arrow);
      if (copy.arrow !== arrow) builder.loseArrow(copy.arrow);
    }
    for (const { arrow: sentArrow, envelope } of sent) {
      const isLost =
        this.#isReplayingFailure && !this.hasFailed && !this.#deliveredInFailure.has(messageKey(envelope.name));
      if (isLost) builder.loseArrow(sentArrow);
      else builder.messages.edit(sentArrow).dueAt = this.#messages.add(sentArrow, envelope, step.at).dueAt;
    }
    const isDelaying = this.#messages.all.some(({ dueAt }) => dueAt < step.at) || this.#rescheduler.made.length > 0;
    if (isDelaying || this.#isReplayingFailure) this.#progress.noteFault();
    this.#progress.observe(step, this.#autopilot.leader(), this.#isIdle);
    if (this.#setup.hasClock)
      for (const node of this.#run.fleet.nodes.keys()) builder.showTimer(node, this.#timeoutOf(node));
  }

  #endRow(): void {
    const { builder } = this.#recorder;
    if (builder.hasOpenRow) builder.endStep(this.schedule.length, handlersIn(this.#code.takeCalls()));
  }

  /** Returns the node's timeout that expires first. */
  #timeoutOf(node: NodeId): RunningTimer | null {
    const timers = this.#run.plannedEvents().flatMap((event) => {
      const { pending, since, at } = this.#autopilot.timingOf(event);
      const isTimeout = pending.kind === 'timer' && pending.node.id === node && pending.name !== 'heartbeat';
      return isTimeout && at - since >= TIMEOUT_MIN_MS
        ? [{ label: describeTimer(node, pending.name).label, since, dueAt: at }]
        : [];
    });
    return timers.sort((a, b) => a.dueAt - b.dueAt)[0] ?? null;
  }

  #fieldsOf(node: NodeId): readonly string[] {
    const { isUp, recorded } = this.#run.fleet.node(node);
    return Object.entries(isUp ? recorded : {})
      .filter(([field]) => !adapterOf(recorded).hiddenFields?.includes(field))
      .map(([field, value]) => `${field}: ${canonicalText(value)}`);
  }
}

/** Escapes the texts, but not the actions, which go back to the run as they are. */
function escapeLabels({ actions, details }: Inspection): Inspection {
  return {
    actions: actions.map((one) => ({ ...one, label: escapeText(one.label) })),
    details: details.map(escapeText),
  };
}

/** Leaves out the functions that a node calls after every step, and puts helpers such as `log.termAt` last. */
function handlersIn(calls: readonly string[]): readonly string[] {
  return calls
    .filter((name) => !BOOKKEEPING_FUNCTIONS.includes(name))
    .sort((a, b) => Number(a.includes('.')) - Number(b.includes('.')));
}
