import type { Schedule, ScheduleStep } from '../../../harness/cluster/schedule.ts';
import type { Cause } from '../../../explain/findings.ts';
import type { Workload } from '../../../learning/play/autopilot.ts';
import type { InspectedObject, LiveRunSetup, RunUpdate } from '../../../learning/play/live-run.ts';
import type { Action } from '../../../learning/play/offered-actions.ts';
import { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { Playback, type LiveSource } from '../cluster/playback.ts';
import type { Selection, SelectionMenu } from '../cluster/inspector.tsx';
import type { EngineCommand, EngineResults, StartedStep } from './engine.ts';
import type { EngineThread } from './engine-thread.ts';
import type { StepRange } from '../../../explain/diagram/diagram.ts';
import type { ActiveStep, CallPath } from '../../../explain/recorder/call-path.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import { CodeRecorder, type CodeSource } from './code-recorder.ts';

// The simulator takes a step only when the picture reaches its time, so an action needs no rollback. The past is
// replayed rather than restored, because suspended handlers can't be copied.

type ResultOf<Command extends EngineCommand> = EngineResults[Command['do']];

type RunStatus = Omit<RunUpdate, 'patch' | 'firstStep' | 'steps'>;

/** Why the run can't go on. After a hang, `skipHungStep` recovers. */
export type SessionProblem =
  | { readonly kind: 'hang'; readonly step: StartedStep | undefined }
  | { readonly kind: 'load' | 'missing-feature' | 'internal'; readonly message: string };

export interface RunToOpen extends LiveRunSetup {
  readonly schedule: Schedule;
  /** The first steps, such as the nodes' starts, can't be undone. */
  readonly fixedStepCount: number;
}

/**
 * A run that the learner can watch, rewind and change. The page keeps its schedule and its diagram, so looking at the
 * past costs nothing. The worker replays the schedule only to inspect or change the past.
 */
export class PlaySession implements LiveSource, CodeSource {
  readonly playback: Playback = new Playback(new DiagramIndex(), this);
  problem: SessionProblem | undefined;
  /** The faulty call of the failure that ends the run, once it has been found. */
  cause: Cause | undefined;
  /** The time at which no client was free for a request. */
  refusedRequestAt: number | undefined;
  /** Called when an action has changed the schedule. */
  onAction: () => void = () => undefined;
  readonly #engine: EngineThread;
  #sideEngine: EngineThread | undefined;
  #codeRecorder: CodeRecorder | undefined;
  readonly #findsCauses: boolean;
  #setup: LiveRunSetup = { hasClock: true };
  #schedule: ScheduleStep[] = [];
  #status: RunStatus | undefined;
  #workload: Workload = { hasRequests: true, hasFaults: false };
  /** How many steps of the schedule the worker's run has taken. Undefined if it has no such run. */
  #engineStepCount: number | undefined;
  /** Runs requests one at a time, in input order. */
  #queue: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  /** With `findsCauses`, a failure is compared with the reference solution. */
  constructor(engine: EngineThread, findsCauses: boolean) {
    this.#engine = engine;
    this.#findsCauses = findsCauses;
  }

  get schedule(): Schedule {
    return this.#schedule;
  }

  /** Undefined until a run is open. */
  get status(): RunStatus | undefined {
    return this.#status;
  }

  get nextAt(): number | undefined {
    return this.#status?.nextAt;
  }

  get hasClock(): boolean {
    return this.#setup.hasClock;
  }

  get workload(): Workload {
    return this.#workload;
  }

  /** How many steps have been taken at the cursor. */
  get stepCount(): number {
    const { index, cursor } = this.playback;
    return index.diagram.rows[cursor.row]?.stepCount ?? 0;
  }

  /** Replaces the run, and pauses at its end. */
  open({ schedule, fixedStepCount, ...setup }: RunToOpen): Promise<void> {
    this.skipHungStep();
    return this.#enqueue(async () => {
      const { playback } = this;
      playback.pause();
      playback.hold('selection', false);
      [this.#setup, this.#schedule, this.#engineStepCount] = [setup, [...schedule], undefined];
      this.refusedRequestAt = undefined;
      let update = await this.#send({ do: 'update' }, schedule.length);
      // The steps before one that hung can still be shown.
      if (!update && this.#schedule.length > 0 && this.#schedule.length < schedule.length)
        update = await this.#send({ do: 'update' }, this.#schedule.length);
      if (!update) return this.#report(this.problem ?? { kind: 'load', message: `it hangs. ${TEXT.infiniteLoop}` });
      this.#apply(update);
      const { index } = playback;
      playback.firstRow = Math.max(0, this.rowAfter(fixedStepCount));
      playback.stepwiseUntil = !setup.hasClock ? Infinity : setup.failedSchedule ? index.last + 1 : 0;
      playback.goTo(index.last);
    });
  }

  /** Returns the last row of the first steps. */
  rowAfter(stepCount: number): number {
    return this.playback.index.diagram.rows.findLastIndex((row) => (row.stepCount ?? 0) <= stepCount);
  }

  advance(untilMs?: number): Promise<void> {
    return this.#enqueue(async () => {
      const { playback } = this;
      const isAtEnd = (): boolean => playback.cursor.row === playback.index.last;
      const update = isAtEnd() ? await this.#send({ do: 'advance', untilMs }, this.#schedule.length) : undefined;
      if (!update) return;
      const isFollowing = isAtEnd();
      this.#apply(update);
      if (isFollowing) playback.moveTo(playback.index.last);
    });
  }

  /** Acts at the cursor, and discards what came after it. */
  act(action: Action): Promise<void> {
    return this.#enqueue(async () => {
      const { playback } = this;
      const { cursor, timeMs } = playback;
      playback.hold('action', true);
      playback.hold('selection', false);
      const update = await this.#send({ do: 'act', action, atMs: timeMs }, this.stepCount);
      if (update) {
        this.#apply(update);
        if (this.hasClock) playback.stepwiseUntil = Math.min(playback.stepwiseUntil, cursor.row + 1);
        playback.moveTo(playback.index.last);
        this.onAction();
      } else if (action.do === 'request') this.refusedRequestAt = timeMs;
      playback.hold('action', false);
    });
  }

  setWorkload(workload: Workload): Promise<void> {
    this.#workload = workload;
    return this.#enqueue(async () => {
      const update = this.#status && (await this.#send({ do: 'update' }, this.#schedule.length));
      if (update) this.#apply(update);
      this.playback.refresh();
    });
  }

  readonly menuOf = async (selection: Selection): Promise<SelectionMenu> => {
    const menu = await this.#enqueue(async (): Promise<SelectionMenu> => {
      const { stepCount } = this;
      const { actions = [], details = [] } =
        (await this.#send({ do: 'inspect', object: this.#objectOf(selection) }, stepCount)) ?? {};
      // At any other point, an action could be one that the network never takes.
      const run = (action: Action): void => void (this.stepCount === stepCount && this.act(action));
      return {
        commands: actions.map(({ label, isRare, action }) => ({ label, isRare, run: () => run(action) })),
        details,
      };
    });
    return menu ?? { commands: [], details: [] };
  };

  /** Returns the call of a step that differs from the reference: null if none does, undefined if that is unknown. */
  compare(stepCount: number): Promise<Cause | null | undefined> {
    return this.#sendAside({ do: 'compare' }, this.#schedule.slice(0, stepCount));
  }

  /** The steps must not lie after the cursor. */
  pathOf(steps: StepRange): Promise<CallPath | undefined> {
    return this.#recorder.pathOf(
      { runSetup: this.#setup.runSetup, schedule: this.#schedule.slice(0, this.stepCount) },
      steps,
    );
  }

  activeSteps(): Promise<readonly ActiveStep[] | undefined> {
    return this.#recorder.activeSteps({ runSetup: this.#setup.runSetup, schedule: this.#schedule });
  }

  get #recorder(): CodeRecorder {
    return (this.#codeRecorder ??= new CodeRecorder(this.#engine.fork()));
  }

  /** Returns the buttons that take `steps` after `before`, which need not be this run's steps. */
  labelSteps(before: Schedule, steps: Schedule): Promise<readonly string[] | undefined> {
    return this.#sendAside({ do: 'label', steps }, before);
  }

  /** Waits for the steps that were under way when the run was paused, unless one is known to hang. */
  async settle(): Promise<void> {
    if (!this.problem) await this.#queue;
  }

  /** Gives up a step that hangs. The run stays as it was before that step. */
  skipHungStep(): void {
    if (this.problem?.kind === 'hang') this.#engine.abort();
  }

  close(): void {
    this.#isClosed = true;
    this.playback.pause();
    this.#engine.close();
    this.#sideEngine?.close();
    this.#codeRecorder?.close();
  }

  #objectOf(selection: Selection): InspectedObject {
    const { nodes, arrows } = this.playback.index.diagram;
    const idOf = (node: number): string => nodes[node]?.id ?? '';
    if (selection.kind === 'node') return { kind: 'node', node: idOf(selection.node) };
    if (selection.kind === 'link') return { kind: 'link', nodes: [idOf(selection.nodes[0]), idOf(selection.nodes[1])] };
    const { key = '', dueAt } = arrows[selection.arrow] ?? {};
    return { kind: 'message', key, dueAt };
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T | undefined> {
    const result = this.#queue
      .then(() => (this.#isClosed ? undefined : work()))
      .catch((error: unknown) => {
        this.#report({ kind: 'internal', message: String(error) });
        return undefined;
      });
    this.#queue = result;
    return result;
  }

  /** Runs a command after the first `stepCount` steps. Returns undefined if the code couldn't run, or hung. */
  async #send<Command extends EngineCommand>(
    command: Command,
    stepCount: number,
  ): Promise<ResultOf<Command> | undefined> {
    const taken = this.#engineStepCount ?? Infinity;
    const [setup, firstStep] = taken > stepCount ? [{ setup: this.#setup }, 0] : [{}, taken];
    const replay = this.#schedule.slice(firstStep, stepCount);
    this.#engineStepCount = undefined;
    const response = await this.#engine.send({ ...setup, replay, workload: this.#workload, command }, (step) =>
      this.#report({ kind: 'hang', step }),
    );
    if (this.problem) this.#report(undefined);
    if ('loadError' in response) {
      this.#report({ kind: 'load', message: response.loadError });
      return undefined;
    }
    if ('browserError' in response) {
      this.#report({ kind: 'missing-feature', message: response.browserError.message });
      return undefined;
    }
    if ('result' in response) {
      this.#engineStepCount = stepCount;
      return response.result as ResultOf<Command>;
    }
    if (command.do === 'update') this.#schedule.length = Math.min(this.#schedule.length, response.aborted?.index ?? 0);
    this.playback.goTo(this.playback.cursor.row);
    return undefined;
  }

  /** Runs an optional and possibly slow command in a second worker. A later one, or a hang, ends it without a result. */
  #sendAside<Command extends EngineCommand>(
    command: Command,
    replay: Schedule,
  ): Promise<ResultOf<Command> | undefined> {
    const engine = (this.#sideEngine ??= this.#engine.fork());
    return engine.sendOptional({ setup: this.#setup, replay, workload: this.#workload, command });
  }

  #report(problem: SessionProblem | undefined): void {
    this.problem = problem;
    if (problem && problem.kind !== 'hang') this.playback.pause();
    else this.playback.refresh();
  }

  #apply({ patch, firstStep, steps, ...status }: RunUpdate): void {
    const isChanged =
      status.hash !== this.#status?.hash || patch.ending?.summary !== this.playback.index.diagram.ending?.summary;
    this.#schedule.length = firstStep;
    for (const step of steps) this.#schedule.push(step);
    this.#engineStepCount = this.#schedule.length;
    this.#status = status;
    this.#setup = { ...this.#setup, reschedules: status.reschedules };
    this.playback.index.apply(patch);
    if (!isChanged) return;
    this.cause = undefined;
    if (patch.ending && this.#findsCauses) void this.#findCause(status.hash);
  }

  async #findCause(hash: string): Promise<void> {
    const cause = await this.compare(this.#schedule.length);
    if (!cause || this.#status?.hash !== hash || !this.playback.index.diagram.ending) return;
    this.cause = cause;
    this.playback.refresh();
  }
}
