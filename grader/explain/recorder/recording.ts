import type { CodeHost } from '../../harness/cluster/code-host.ts';
import { isRecord } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Action } from '../../harness/trace/wrong-fact.ts';
import type { Reproducer, RerunOutcome } from '../cause/trials.ts';
import type { OriginKind } from './call-path.ts';
import type { Correction } from './correct-value.ts';
import { isPitfallKind, type PitfallKind } from './javascript-errors.ts';
import type { PathOperand, StatePath } from './state-paths.ts';
import type { Statement } from './statements.ts';

/** The pure call that returns the current `Recording`, and starts the next one if it is given a `RecordingPlan`. */
export const CONTROL_RECORDER = '$controlRecorder';
export const NOTE_LENGTH_MAX = 240;

/** A turn is one call of an example, or one event of a node together with the writes that end after it. */
export interface RecordingPlan {
  readonly statements: readonly Statement[];
  readonly isExample: boolean;
  /** The turns whose values are recorded, by index, each with its limit on the executions of one statement. */
  readonly turns: ReadonlyMap<number, number>;
  /** The statements whose first execution is also recorded in the remaining turns, until the recording is full. */
  readonly watched?: ReadonlySet<number>;
  /** Set in a trial of a slip. */
  readonly corrections?: readonly Correction[];
}

export interface Recording {
  readonly turns: readonly Turn[];
  readonly executions: readonly Execution[];
  /** The statements that ran in any turn. */
  readonly reached: readonly number[];
  /** The statements in which `ctx.reply` had no request to answer. */
  readonly lostReplies: readonly number[];
  /** The statement that began the last `ctx.rpc` or `ctx.execute` that failed, if any. The code may have caught its error. */
  readonly failedCall?: { readonly statement: number; readonly errorName: string } | undefined;
}

export interface Turn {
  readonly node?: NodeId | undefined;
  /** The `entry` statements of the functions that the grader called or resumed. */
  readonly entries: readonly number[];
  /** For a recorded turn: the ids of those calls, and what they printed. */
  readonly roots: readonly number[];
  readonly prints: readonly string[];
  /** The same for each of its steps in which the submission ran. */
  readonly steps: readonly TurnStep[];
}

export interface TurnStep extends Pick<Turn, 'entries' | 'roots' | 'prints'> {
  /** 0 for the turn's call or event. */
  readonly step: number;
}

/** A step of a turn. */
export type StepPosition = Pick<Execution, 'turn' | 'step'>;

/** One `await` of an execution. */
export interface Wait {
  /** The execution's notes while it waits. */
  readonly notes: readonly string[];
  /** When it continues, if it ever does. */
  readonly end?: StepPosition | undefined;
}

/** One execution of a statement. A call's statements follow the one that made the call. */
export interface Execution {
  readonly statement: number;
  /** The turn, and the step of it, in which it began. */
  readonly turn: number;
  readonly step: number;
  /** The ids of its own call, and of the grader's call that led to it. */
  readonly call: number;
  readonly root: number;
  /** The index of the execution that made its call. */
  readonly caller?: number | undefined;
  readonly depth: number;
  /** Its position among the statement's executions in the turn, from 1, and their number. */
  readonly nth: number;
  readonly times: number;
  /** Its actions, and the values that its call has not stated yet. */
  readonly notes: readonly string[];
  /** The note that says what it returns. */
  readonly returnNote?: string | undefined;
  readonly waits: readonly Wait[];
  /** Only its result, or the operands that decided a test, and the line on which they stand. */
  readonly summary?: readonly string[] | undefined;
  readonly summaryLine?: number | undefined;
  /** An operand that was undefined, if the statement computed with it. */
  readonly oddity?: readonly string[] | undefined;
  readonly pitfall?: Pitfall | undefined;
  /** Whether it began a `ctx.rpc` or `ctx.execute` that failed. */
  readonly hasFailedCall?: boolean | undefined;
  /** A condition's outcome, and true for any other statement. Absent if it did not finish. */
  readonly isTruthy?: boolean | undefined;
  readonly operands: readonly Operand[];
  readonly reads: readonly StateRead[];
  readonly changes: readonly StateChange[];
  /** What other code changed while it waited. */
  readonly changesMeanwhile: readonly StateChange[];
  readonly actions: readonly RecordedAction[];
  /** `waits` means that the state changed during its `await`, that the promise was rejected or never settled, or that it is in a `forEach` callback. */
  readonly outcome: 'none' | 'acts' | 'waits' | 'throws';
}

/** A pitfall of JavaScript that took effect. */
export interface Pitfall {
  readonly kind: PitfallKind;
  /** The expression that has it, unless that is the whole statement or an assignment's target. */
  readonly slot?: number | undefined;
  /** If that expression is a call: its result. */
  readonly value?: string | undefined;
}

/** The value of one expression that was evaluated. */
export interface Operand extends PathOperand {
  readonly isTruthy: boolean;
  /** For a field of an object literal: its value. */
  readonly text?: string | undefined;
  /** For a call: the ids of the calls of the submission's functions that it made, directly or as callbacks. */
  readonly calls?: readonly number[] | undefined;
}

/** A part of the state that a statement used. */
export interface StateRead {
  /** As the code writes it. */
  readonly name: string;
  readonly path: StatePath;
  /** Absent for an object or collection. */
  readonly value?: string | undefined;
  /** Whether it is undefined or null. */
  readonly isEmpty: boolean;
  /** Absent if it changed in a turn that is not recorded, or if the state is too large to tell. */
  readonly origin?: Origin | undefined;
}

/** The last change of a value in the recorded turns, or else the start of its node. */
export interface Origin extends StepPosition {
  readonly kind: OriginKind;
  /** The statement that made the change, and the grader's call in which it ran. Absent if other code did. */
  readonly statement?: number | undefined;
  readonly root?: number | undefined;
}

export interface StateChange {
  readonly path: StatePath;
  readonly text: string;
}

export interface RecordedAction extends Action {
  readonly text: string;
}

export interface RecordedRerun extends Recording {
  readonly outcome: RerunOutcome;
}

/** Reruns a case on the instrumented submission. Returns undefined if the submission has tampered with the recording. */
export async function record(
  host: CodeHost,
  reproduce: Reproducer,
  plan: RecordingPlan,
): Promise<RecordedRerun | undefined> {
  const control = async (...args: readonly RecordingPlan[]): Promise<unknown> =>
    (await host.callPure(0, { call: CONTROL_RECORDER, args, made: [] })).result;
  await control(plan);
  const outcome = await reproduce(host);
  const recording = await control();
  return isRecording(recording, plan.statements.length) ? { ...recording, outcome } : undefined;
}

type Check = (value: unknown) => boolean;

const below =
  (limit: number): Check =>
  (value) =>
    Number.isInteger(value) && (value as number) >= 0 && (value as number) < limit;
const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || check(value);
const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check);
const shaped =
  (checks: Readonly<Record<string, Check>>): Check =>
  (value) =>
    isRecord(value) && Object.entries(checks).every(([field, check]) => check(value[field]));

/** A recording comes from the submission's process, so it may be forged. */
export function isRecording(value: unknown, statementCount: number): value is Recording {
  const [statement, count] = [below(statementCount), below(Infinity)];
  const text: Check = (item) => typeof item === 'string' && item.length <= NOTE_LENGTH_MAX;
  const flag: Check = (item) => typeof item === 'boolean';
  const originKind: Check = (item) => ['start', 'set', 'created', 'removed'].includes(item as string);
  const origin = shaped({
    kind: originKind,
    turn: count,
    step: count,
    statement: optional(statement),
    root: optional(count),
  });
  const changes = listOf(shaped({ path: listOf(text), text }));
  const operand = shaped({
    slot: count,
    isTruthy: flag,
    key: optional(text),
    text: optional(text),
    path: optional(listOf(text)),
    calls: optional(listOf(count)),
  });
  const calls = { entries: listOf(statement), roots: listOf(count), prints: listOf(text) };
  return shaped({
    turns: listOf(shaped({ node: optional(text), ...calls, steps: listOf(shaped({ step: count, ...calls })) })),
    executions: listOf(
      shaped({
        statement,
        turn: count,
        step: count,
        call: count,
        root: count,
        caller: optional(count),
        depth: count,
        nth: count,
        times: count,
        notes: listOf(text),
        returnNote: optional(text),
        waits: listOf(shaped({ notes: listOf(text), end: optional(shaped({ turn: count, step: count })) })),
        pitfall: optional(shaped({ kind: isPitfallKind, slot: optional(count), value: optional(text) })),
        summary: optional(listOf(text)),
        summaryLine: optional(count),
        oddity: optional(listOf(text)),
        hasFailedCall: optional(flag),
        isTruthy: optional(flag),
        operands: listOf(operand),
        reads: listOf(
          shaped({ name: text, path: listOf(text), value: optional(text), isEmpty: flag, origin: optional(origin) }),
        ),
        changes,
        changesMeanwhile: changes,
        actions: listOf(shaped({ kind: text, with: isRecord, text })),
        outcome: text,
      }),
    ),
    reached: listOf(statement),
    lostReplies: listOf(statement),
    failedCall: optional(shaped({ statement, errorName: text })),
  })(value);
}
