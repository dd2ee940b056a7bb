import type { CodeHost } from '../../cluster/code-host.ts';
import type { Run } from '../../cluster/simulation.ts';
import type { NodeId } from '../../node/node.ts';
import { isNumberedEvent } from '../../transcript/transcript.ts';
import { attempt } from '../attempt.ts';
import type { Reproducer } from '../cause/trials.ts';
import { Timeline } from '../events/timeline.ts';
import type { Correction } from '../slips/correct-value.ts';
import type { CallPath, PathLine } from './call-path.ts';
import { executedLines, toPathLine, type ExecutedLine } from './executed-lines.ts';
import { record, type RecordedRerun, type RecordingPlan } from './recording.ts';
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
    const byNode = run && eventNumbersByNode(run);
    this.#numbers = rerun.turns.map(({ node = '' }, i) =>
      byNode ? byNode.get(node)?.shift() : steps.length > 0 ? i + 1 : undefined,
    );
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
    const turns = new Map(around.map((turn) => [turn, REPEATS_MAX[examined.includes(turn) ? 'examined' : 'other']]));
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
    const origin = delivery && attempt(() => timeline.originOf(delivery));
    const number = origin && timeline.countBefore(origin) + 1;
    return timeline.numbered(number ?? 0) === origin ? this.turnNumbered(number) : undefined;
  }

  /** Returns the turn of a call or event. A crash has none. */
  turnNumbered(number: number | undefined): number | undefined {
    return number !== undefined && this.#numbers.includes(number) ? this.#numbers.indexOf(number) : undefined;
  }

  nodeOf(turn: number): NodeId | undefined {
    return this.rerun.turns[turn]?.node;
  }

  functionsOf(turn: number): readonly string[] {
    const entries = this.rerun.turns[turn]?.entries ?? [];
    return [...new Set(entries.flatMap((entry) => this.#submission.statements[entry]?.function ?? []))];
  }

  /** Returns the lines of the calls that ran in a turn, with their parts before and after an `await`. */
  linesOf(turn: number): readonly ExecutedLine[] {
    const roots = new Set(this.rerun.turns[turn]?.roots);
    return this.lines.filter(({ root }) => roots.has(root));
  }

  wholePathOf(turn: number): CallPath {
    const all = this.linesOf(turn);
    const lastRecorded = new Map(all.map(({ turn, statements, nth }) => [`${turn} ${statements[0]}`, nth]));
    const kept = all.filter(
      ({ turn, statements, nth }) =>
        nth <= REPEATS_AT_EACH_END || nth > (lastRecorded.get(`${turn} ${statements[0]}`) ?? 0) - REPEATS_AT_EACH_END,
    );
    const own = kept.length > LINES_MAX ? kept.filter((line) => line.turn === turn) : kept;
    const shown = own.length > LINES_MAX ? [...own.slice(0, LINES_MAX / 2), ...own.slice(-LINES_MAX / 2)] : own;
    const { prints = [] } = this.rerun.turns[turn] ?? {};
    return {
      ...this.headingOf(turn),
      lines: shown.map((line) => this.describe(line, turn)),
      ...(shown.length < all.length && { isShortened: true }),
      ...(prints.length > 0 && { prints }),
    };
  }

  headingOf(turn: number): Omit<CallPath, 'lines'> {
    const [number, node] = [this.#numbers[turn], this.rerun.outcome.run && this.nodeOf(turn)];
    return {
      ...(number !== undefined && { number }),
      ...(node !== undefined && { node }),
      functions: this.functionsOf(turn),
    };
  }

  /** Describes a line for the path of `turn`. */
  describe(line: ExecutedLine, turn: number): PathLine {
    const during = line.turn === turn ? undefined : this.#numbers[line.turn];
    const firstTurn = this.lines.find(({ root, kind }) => root === line.root && kind === 'entry')?.turn ?? turn;
    const begunIn = firstTurn < line.turn && firstTurn !== turn ? this.#numbers[firstTurn] : undefined;
    return {
      ...toPathLine(line, this.#submission.source),
      ...(during !== undefined && { during }),
      ...(begunIn !== undefined && { begunIn }),
    };
  }
}

/** Lists the event number of each turn of each node. A start has the number of its restart, if any. */
function eventNumbersByNode({ trace, error }: Run): ReadonlyMap<NodeId, (number | undefined)[]> {
  const numbers = new Map<NodeId, (number | undefined)[]>();
  const restarts = new Map<NodeId, number>();
  const add = (node: NodeId, kind: string, number: number): void => {
    if (!numbers.has(node)) numbers.set(node, []);
    if (kind !== 'durable') numbers.get(node)?.push(kind === 'start' ? restarts.get(node) : number);
  };
  let count = 0;
  for (const event of trace.events) {
    if (isNumberedEvent(event)) count++;
    if (event.kind === 'restart') restarts.set(event.node, count);
    if (event.kind === 'step') add(event.node, event.event.kind, count);
  }
  // The event whose handler threw is not in the trace.
  if (error?.event) add(error.node, error.event.kind, count + 1);
  return numbers;
}

/** Returns the whole path of one call or event. It has no lines if the submission did not run then. */
export async function pathAt(recorded: RecordedCase, number: number): Promise<CallPath | undefined> {
  const turn = recorded.turnNumbered(number);
  return turn === undefined
    ? { number, functions: [], lines: [] }
    : (await recorded.including([turn]))?.wholePathOf(turn);
}
