import type { CodeHost } from '../../harness/cluster/code-host.ts';
import type { StepRange } from '../diagram/diagram.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { isNumberedEvent } from '../../harness/trace/events.ts';
import type { Reproducer } from '../cause/trials.ts';
import { Timeline } from '../story/timeline.ts';
import type { Correction } from './correct-value.ts';
import type { ActiveStep, CallPath, PathLine, ValueOrigin } from './call-path.ts';
import { executedLines, executionsUntil, describeExecutedLine, type ExecutedLine } from './executed-lines.ts';
import {
  record,
  type RecordedRerun,
  type Execution,
  type RecordingPlan,
  type StateRead,
  type StepPosition,
} from './recording.ts';
import { turnsByNode, TurnStates, type RunTurn, type TurnState } from './turns.ts';
import { valueAt, type StatePath } from './state-paths.ts';
import type { SourceOutline } from './statements.ts';

/** The first rerun records this many turns, so that a short case needs no second one. */
const FIRST_TURNS = 40;
/** How many executions of one statement are recorded in a turn: in one that is examined, and in the others. */
const REPEATS_MAX = { examined: 100, other: 12 } as const;
/** A node's turns around an examined one have the rest of its async calls, and the writes of what it reads. */
const TURNS_AROUND = { before: 25, after: 8 } as const;
/** A field's last change may only be a reset, so the one before it is recorded too. */
const WRITERS_MAX = 2;
/** A whole path has the first and last executions of a repeated line, and at most `LINES_MAX` lines. */
const REPEATS_AT_EACH_END = 3;
const LINES_MAX = 120;

/** A submission with the recorder's hooks, loaded in a code host of its own. */
export interface RecordableSubmission extends SourceOutline {
  readonly host: CodeHost;
}

/** An example or a run, with the lines that ran in some of its turns. */
export class RecordedCase {
  readonly rerun: RecordedRerun;
  readonly lines: readonly ExecutedLine[];
  readonly #submission: RecordableSubmission;
  readonly #reproduce: Reproducer;
  readonly #plan: RecordingPlan;
  #timeline: Timeline | undefined;
  readonly #numbers: readonly (number | undefined)[];
  readonly #runTurns: readonly (RunTurn | undefined)[];

  private constructor(
    submission: RecordableSubmission,
    reproduce: Reproducer,
    plan: RecordingPlan,
    rerun: RecordedRerun,
  ) {
    this.#submission = submission;
    this.#reproduce = reproduce;
    this.#plan = plan;
    this.rerun = rerun;
    this.lines = executedLines(rerun, submission);
    const { run, steps } = rerun.outcome.run ? { run: rerun.outcome.run, steps: [] } : rerun.outcome;
    const byNode = run && turnsByNode(run);
    this.#runTurns = rerun.turns.map(({ node = '' }) => byNode?.get(node)?.shift());
    this.#numbers = this.#runTurns.map((turn, i) => (steps.length > 0 ? i + 1 : turn?.number));
  }

  static async open(
    submission: RecordableSubmission,
    reproduce: Reproducer,
    isExample: boolean,
  ): Promise<RecordedCase | undefined> {
    const turns = new Map(Array.from({ length: FIRST_TURNS }, (_, turn) => [turn, REPEATS_MAX.other]));
    const plan = { statements: submission.statements, isExample, turns };
    const rerun = (await submission.host.load(0)) ? undefined : await record(submission.host, reproduce, plan);
    return rerun && new RecordedCase(submission, reproduce, plan, rerun);
  }

  /** Returns a recording that has the `examined` turns in depth, and the `others`. */
  async including(examined: readonly number[], others: readonly number[] = []): Promise<RecordedCase | undefined> {
    const senders = examined.flatMap((turn) => this.originOf(turn) ?? []);
    const around = [
      ...others,
      ...[...examined, ...senders].flatMap((turn) => [...this.#turnsAround(turn), ...this.#lastWriters(turn)]),
    ];
    const isCut = this.rerun.executions.some(({ turn, times }) => examined.includes(turn) && times > REPEATS_MAX.other);
    if (!isCut && around.every((turn) => this.#plan.turns.has(turn))) return this;
    return this.#record(
      new Map(around.map((turn) => [turn, REPEATS_MAX[examined.includes(turn) ? 'examined' : 'other']])),
    );
  }

  /** Returns a recording that also has the turns in which the values that these turns read last changed. */
  async includingOrigins(turns: readonly number[]): Promise<RecordedCase> {
    const missing = this.rerun.executions
      .filter(({ turn }) => turns.includes(turn))
      .flatMap(({ turn, reads }) => reads.flatMap((read) => this.#unrecordedChangeOf(read, turn) ?? []));
    return this.adding(missing);
  }

  /** Returns a recording that also has these turns. */
  async adding(turns: readonly number[]): Promise<RecordedCase> {
    const missing = turns.filter((turn) => !this.#plan.turns.has(turn));
    if (missing.length === 0) return this;
    const added = missing.map((turn) => [turn, REPEATS_MAX.other] as const);
    return (await this.#record(new Map([...this.#plan.turns, ...added]))) ?? this;
  }

  turnStates(): TurnStates {
    const { turns, outcome } = this.rerun;
    const statesOf = (node: NodeId | undefined, turn: number): TurnState | undefined => {
      const {
        steps = outcome.steps.filter(({ callNumber }) => callNumber === turn + 1 && !outcome.run),
        isStart = false,
      } = this.#runTurns[turn] ?? {};
      const [before, after] = [steps[0]?.before, steps.at(-1)?.after];
      return before && after && Object.keys(after).length > 0 ? { node, before, after, isStart } : undefined;
    };
    return new TurnStates(turns.map(({ node }, turn) => statesOf(node, turn)));
  }

  /** Returns the turn that may have changed a value last, if that turn is not recorded. An example has no trace to ask. */
  #unrecordedChangeOf({ path, origin }: StateRead, reader: number): number | undefined {
    for (let turn = reader - 1; turn > (origin?.turn ?? -1); turn--) {
      if (this.nodeOf(turn) !== this.nodeOf(reader) || this.#plan.turns.has(turn)) continue;
      const runTurn = this.#runTurns[turn];
      if (!runTurn || runTurn.isStart || changesValueAt(runTurn, path)) return turn;
    }
    return undefined;
  }

  /** Says where the values that a line read came from, unless its own call or the example shows that. */
  originsOf({ turn, root, reads }: Pick<Execution, 'turn' | 'root' | 'reads'>): readonly ValueOrigin[] {
    const isRun = this.rerun.outcome.run !== undefined;
    const origins = reads.flatMap((read): ValueOrigin | [] => {
      const { name, value, origin, isEmpty, path } = read;
      if (!origin || origin.root === root || this.#unrecordedChangeOf(read, turn) !== undefined) return [];
      const line = this.#submission.statements[origin.statement ?? -1]?.line;
      const number = this.#numbers[origin.turn];
      const isUnwritten = line === undefined && (origin.kind === 'start' || this.#isFirstTurn(origin.turn));
      const isGiven = isRun
        ? path[0] === 'config'
        : line === undefined && !(isUnwritten && (path[0] === 'own' || (isEmpty && path[0] !== 'log')));
      if (isGiven) return [];
      return {
        name,
        ...(value !== undefined && { value }),
        kind: isUnwritten || (line === undefined && this.#runTurns[origin.turn]?.isStart) ? 'start' : origin.kind,
        ...(line !== undefined && { line }),
        ...(number !== undefined && (isRun || !isUnwritten) && { number }),
        ...(isRun && origin.step > 0 && { isAfterWrite: true }),
      };
    });
    return [...new Map(origins.map((origin) => [origin.name, origin])).values()];
  }

  #isFirstTurn(turn: number): boolean {
    return this.rerun.turns.findIndex(({ node }) => node === this.nodeOf(turn)) === turn;
  }

  async #record(turns: RecordingPlan['turns']): Promise<RecordedCase | undefined> {
    const plan = { ...this.#plan, turns };
    const rerun = await record(this.#submission.host, this.#reproduce, plan);
    // Code with hidden state may take another course this time.
    const isSame =
      rerun?.turns.length === this.rerun.turns.length && rerun.outcome.failure === this.rerun.outcome.failure;
    return isSame ? new RecordedCase(this.#submission, this.#reproduce, plan, rerun) : undefined;
  }

  /** Reruns the case with some values corrected. Returns the recording if it then passes. */
  async passWith(corrections: readonly Correction[]): Promise<RecordedRerun | undefined> {
    const rerun = await record(this.#submission.host, this.#reproduce, { ...this.#plan, corrections });
    return rerun?.outcome.failure === undefined ? rerun : undefined;
  }

  #turnsAround(turn: number): readonly number[] {
    const ofNode = [...this.rerun.turns.keys()].filter((other) => this.nodeOf(other) === this.nodeOf(turn));
    const at = ofNode.indexOf(turn);
    return ofNode.slice(Math.max(0, at - TURNS_AROUND.before), at + TURNS_AROUND.after + 1);
  }

  /** Returns the last turns up to this one that changed each field of its node's state. */
  #lastWriters(turn: number): readonly number[] {
    const events = this.rerun.outcome.run?.trace.events ?? [];
    const writers = new Map<string, number[]>();
    let number = 0;
    for (const event of events) {
      if (isNumberedEvent(event) && ++number > (this.#numbers[turn] ?? 0)) break;
      if (event.kind !== 'step' || event.node !== this.nodeOf(turn) || !isNumberedEvent(event)) continue;
      for (const field of event.changed)
        writers.set(field, [...(writers.get(field) ?? []), number].slice(-WRITERS_MAX));
    }
    return [...new Set([...writers.values()].flat())].flatMap((one) => this.turnNumbered(one) ?? []);
  }

  /** Returns the turn that sent the message which a turn of a run handles. */
  originOf(turn: number | undefined): number | undefined {
    const { run } = this.rerun.outcome;
    if (!run) return undefined;
    const timeline = (this.#timeline ??= new Timeline(run.trace.events));
    const delivery = timeline.numbered(this.#numbers[turn ?? -1] ?? 0);
    const origin = delivery && timeline.originOf(delivery);
    const number = origin && timeline.countBefore(origin) + 1;
    return timeline.numbered(number ?? 0) === origin ? this.turnNumbered(number) : undefined;
  }

  /** Returns the turn of a call or event. A crash has none. */
  turnNumbered(number: number | undefined): number | undefined {
    return number !== undefined && this.#numbers.includes(number) ? this.#numbers.indexOf(number) : undefined;
  }

  /** Returns the last turn, up to `end`, in which the grader called or resumed a function. */
  lastTurnOf(name: string | undefined, end: number): number | undefined {
    const turn = this.rerun.turns.findLastIndex(
      ({ entries }, i) => i <= end && this.#functionsOf(entries).some((one) => one === name),
    );
    return turn < 0 ? undefined : turn;
  }

  nodeOf(turn: number): NodeId | undefined {
    return this.rerun.turns[turn]?.node;
  }

  #functionsOf(entries: readonly number[]): readonly string[] {
    return [...new Set(entries.flatMap((entry) => this.#submission.statements[entry]?.function ?? []))];
  }

  /** Lists the steps of a run in which the submission ran, from each node's first numbered event. */
  activeSteps(): readonly ActiveStep[] {
    return this.rerun.turns.flatMap(({ steps }, turn) => {
      const event = this.#numbers[turn];
      return steps.flatMap(({ step, entries }) =>
        event === undefined || entries.length === 0 ? [] : { event, step, functions: this.#functionsOf(entries) },
      );
    });
  }

  /** Returns the lines of the calls that ran in a turn, with their parts before and after an `await`. */
  wholePathOf(turn: number): CallPath {
    const { roots = [], prints = [] } = this.rerun.turns[turn] ?? {};
    return { ...this.headingOf(turn), ...this.#describeCalls(this.lines, roots, prints, { turn, step: 0 }) };
  }

  /** Returns the lines of the calls that ran in some steps of a turn, as far as they had got by the last one. */
  pathOfSteps(turn: number, first: number, last: number): CallPath {
    const steps = (this.rerun.turns[turn]?.steps ?? []).filter(({ step }) => first <= step && step <= last);
    const lines = executedLines({ executions: executionsUntil(this.rerun, { turn, step: last }) }, this.#submission);
    const [roots, prints] = [steps.flatMap((one) => one.roots), steps.flatMap((one) => one.prints)];
    const start = Math.max(first, this.firstStepOfPath({ turn, step: steps[0]?.step ?? first }));
    return {
      ...this.headingOf(turn, start),
      functions: this.#functionsOf(steps.flatMap(({ entries }) => entries)),
      steps: [start, steps.at(-1)?.step ?? first],
      ...this.#describeCalls(lines, roots, prints, { turn, step: start }),
    };
  }

  /** Returns a turn's paths: that of its event, and one for each write that counts as an event of its own. */
  pathsOf(turn: number): readonly CallPath[] {
    if (!this.rerun.outcome.run) return [this.wholePathOf(turn)];
    const starts = this.#pathStartsOf(turn);
    return starts
      .map((first, i) => this.pathOfSteps(turn, first, (starts[i + 1] ?? Infinity) - 1))
      .filter(({ write, functions }) => !write || functions.length > 0);
  }

  /** Returns the step that begins the one of `pathsOf` that has this step. */
  firstStepOfPath({ turn, step }: StepPosition): number {
    return this.#pathStartsOf(turn).findLast((first) => first <= step) ?? 0;
  }

  /** A write belongs to the event before it only if it changes no state, and only continues that event's calls. */
  #pathStartsOf(turn: number): readonly number[] {
    const rootsAt = (step: number): readonly number[] =>
      this.rerun.turns[turn]?.steps.find((one) => one.step === step)?.roots ?? [];
    const starts = [0];
    for (const [step, { changed }] of (this.#runTurns[turn]?.steps ?? []).entries()) {
      const continued = rootsAt(starts.at(-1) ?? 0);
      if (step > 0 && (changed.length > 0 || rootsAt(step).some((root) => !continued.includes(root))))
        starts.push(step);
    }
    return starts;
  }

  headingOf(turn: number, step = 0): Omit<CallPath, 'lines'> {
    const [number, node] = [this.#numbers[turn], this.rerun.outcome.run && this.nodeOf(turn)];
    const write = step > 0 ? this.#runTurns[turn]?.steps[step] : undefined;
    return {
      ...(number !== undefined && { number }),
      ...(write && { write: { at: write.at } }),
      ...(node !== undefined && { node }),
      functions: this.#functionsOf(this.rerun.turns[turn]?.entries ?? []),
    };
  }

  /** Describes the lines of the calls `roots`, for the path that begins at `start`. */
  #describeCalls(
    lines: readonly ExecutedLine[],
    roots: readonly number[],
    prints: readonly string[],
    start: StepPosition,
  ): Pick<CallPath, 'lines' | 'isShortened' | 'prints'> {
    const wanted = new Set(roots);
    const all = lines.filter(({ root }) => wanted.has(root));
    const lastRecorded = new Map(all.map(({ turn, statements, nth }) => [`${turn} ${statements[0]}`, nth]));
    const kept = all.filter(
      ({ turn, statements, nth }) =>
        nth <= REPEATS_AT_EACH_END || nth > (lastRecorded.get(`${turn} ${statements[0]}`) ?? 0) - REPEATS_AT_EACH_END,
    );
    const own = kept.length > LINES_MAX ? kept.filter((line) => line.turn === start.turn) : kept;
    const shown = own.length > LINES_MAX ? [...own.slice(0, LINES_MAX / 2), ...own.slice(-LINES_MAX / 2)] : own;
    return {
      lines: withoutRepeatedOrigins(shown.map((line) => this.#describeLine(line, start.turn, start.step))),
      ...(shown.length < all.length && { isShortened: true }),
      ...(prints.length > 0 && { prints }),
    };
  }

  /** Describes a line for the path that begins at a step of `turn`. */
  #describeLine(line: ExecutedLine, turn: number, step: number): PathLine {
    const during = line.turn === turn && line.step >= step ? undefined : this.#numbers[line.turn];
    const firstTurn = this.lines.find(({ root, kind }) => root === line.root && kind === 'entry')?.turn ?? turn;
    const begunIn = firstTurn < line.turn && firstTurn !== turn ? this.#numbers[firstTurn] : undefined;
    return {
      ...describeExecutedLine(line, this.#submission.source),
      origins: this.originsOf(line),
      ...(during !== undefined && { during }),
      ...(line.step > (during === undefined ? step : 0) && this.rerun.outcome.run && { isAfterWrite: true }),
      ...(begunIn !== undefined && { begunIn }),
    };
  }
}

function changesValueAt({ steps }: RunTurn, path: StatePath): boolean {
  return steps.some(
    ({ changed, before, after }) =>
      changed.includes(path[0] ?? '') && !isEqual(valueAt(before, path), valueAt(after, path)),
  );
}

/** Keeps each origin only on the first line that has it. */
export function withoutRepeatedOrigins(lines: readonly PathLine[]): readonly PathLine[] {
  const stated = new Set<string>();
  return lines.map(({ origins: all = [], ...line }) => {
    const origins: ValueOrigin[] = [];
    for (const origin of all) {
      if (!stated.has(JSON.stringify(origin))) origins.push(origin);
      stated.add(JSON.stringify(origin));
    }
    return { ...line, ...(origins.length > 0 && { origins }) };
  });
}

/** Returns the whole path of one call or event. It has no lines if the submission did not run then. */
export async function pathAt(recorded: RecordedCase, number: number): Promise<CallPath | undefined> {
  const turn = recorded.turnNumbered(number);
  return turn === undefined
    ? { number, functions: [], lines: [] }
    : (await (await recorded.including([turn]))?.includingOrigins([turn]))?.wholePathOf(turn);
}

/** Returns what the submission did in some steps of a run. It has no lines if the submission did not run then. */
export async function pathIn(recorded: RecordedCase, { event, first, last }: StepRange): Promise<CallPath | undefined> {
  const turn = recorded.turnNumbered(event);
  return turn === undefined
    ? { number: event, functions: [], lines: [] }
    : (await (await recorded.including([turn]))?.includingOrigins([turn]))?.pathOfSteps(turn, first, last);
}
