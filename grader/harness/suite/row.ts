import type { ArgumentSpec } from '../cluster/code-host.ts';
import type { Message, NodeId } from '../node/node.ts';
import { valueText } from '../protocol/value-text.ts';
import type { EmittedEffect } from '../trace/events.ts';
import { wrong } from '../trace/wrong-fact.ts';
import type { Call } from './fixture.ts';
import type { CheckResult, Facts, ShownLine, Problem } from './problem.ts';

/**
 * Represents a non-serializable argument in a row (one case of a table-driven test). The process that runs the
 * submission builds the real value from the spec in `of`.
 */
export class Placeholder {
  readonly of: ArgumentSpec;
  /** The text shown for this argument when the row fails. */
  readonly text: string;

  constructor(spec: ArgumentSpec, text: string) {
    this.of = spec;
    this.text = text;
  }
}

/**
 * Defines a function argument by its values: `lookup([0, 1, 1])` returns 0 for 0, 1 for 1 and 2, and undefined
 * otherwise.
 */
export function lookup<T>(values: readonly T[]): (index: number) => T | undefined {
  return new Placeholder({ kind: 'lookup', values }, `${valueText(values)} by index`) as unknown as (
    index: number,
  ) => T | undefined;
}

/** The outcome of one call, as plain data. */
export interface CallOutcome<State extends object = object> {
  /** The returned or resolved value. */
  readonly result: unknown;
  readonly state: State;
  /** The emitted effects, in order. */
  readonly effects: readonly EmittedEffect[];
}

/** The outcomes of a row's calls, and what they printed. */
export interface RowOutcome {
  /** The state before the first call. */
  readonly initialState: object;
  readonly calls: readonly CallOutcome[];
  readonly output: readonly string[];
}

/** The outcome of a step's last call, with the effects of all its calls. */
export interface StepOutcome<State extends object = object> extends CallOutcome<State> {
  /** The state before the step, including the first call's `sets`. */
  readonly before: State;
  /** The outcomes of the row's calls, up to the end of this step. */
  readonly history: readonly CallOutcome<State>[];
}

/** Consecutive calls of a row, and a check of their outcome. */
export interface RowStep<State extends object = object> {
  readonly calls: readonly Call[];
  /** Names the step in a failure message. Defaults to its first call, as in `call 3 (onPromise)`. */
  readonly label?: string;
  check?(outcome: StepOutcome<State>): CheckResult;
}

/** A row is checked several times, so steps whose checks update a shared model must come from a function. */
export type Steps<State extends object = object> = readonly RowStep<State>[] | (() => readonly RowStep<State>[]);

/**
 * One test case of a table: an initial state, calls, and expectations. `table` makes all the calls, and then tests
 * `returns`, `leaves`, `check` and `steps`, in this order. By convention, a row lists the state, the calls, the
 * expectation and then `because`.
 */
export interface Row<State extends object = object> {
  readonly name: string;
  /**
   * Stable labels by which the definitions of known learner mistakes select rows. A tag that only one row has serves as
   * its id.
   */
  readonly tags?: readonly string[];
  /** The parameters of a generated row, for use in diagnosing its failure. */
  readonly inputs?: Facts;
  /** Fields of the state that differ from a fresh server's. Absent for pure functions. */
  readonly state?: Partial<State>;
  /** Allows unknown fields and wrong types in `state`, `sets` and `leaves`. */
  readonly hasOddState?: true;
  /** This server's id. Defaults to S1; `servers` defaults to S1 to S5. */
  readonly self?: string;
  readonly servers?: readonly string[];
  /** The clients that the server may send to. Defaults to none. */
  readonly clients?: readonly string[];
  /** Calls in order, on the same state. */
  readonly calls: readonly Call[];
  /**
   * The expected result of the last call; `leaves` is the expected state after it. Fields that are not listed are
   * ignored.
   */
  readonly returns?: unknown;
  readonly leaves?: Partial<State>;
  /** A custom assertion on the outcomes of all calls. */
  check?(outcomes: readonly CallOutcome<State>[]): CheckResult;
  /** Splits `calls` into steps, of which the first wrong one is reported. Set both fields with `inSteps`. */
  readonly steps?: Steps<State>;
  /** The reason for the expectation, shown when the row fails. */
  readonly because: string;
  /**
   * The checks that `because` and the table's rule are about, if not all: `result`, `state` or a field of either, and
   * a problem's kind or one of its details, such as a metric's name. If another check fails, reports show neither.
   */
  readonly explains?: readonly string[];
  /**
   * The reasons for single checks, which replace `because` if that check fails. A key names a check as in `explains`, or
   * by the field or the kind of action in its `wrong`. The first key that fits counts. Ignored if the row has `explains`.
   */
  readonly reasons?: Readonly<Record<string, string>>;
  /** Lines to show instead of the calls, if those are long or uninformative. Start step 3's line with `3. `. */
  readonly shown?: readonly ShownLine[];
}

/** The tag that a row gets if one of its calls may begin before an earlier one ends. */
export const OVERLAP_TAG = 'overlapping-calls';

export function tagsOf({ tags = [], calls }: Pick<Row, 'tags' | 'calls'>): readonly string[] {
  const overlaps = calls.slice(0, -1).some(({ timers, defersWrites }) => timers === 0 || defersWrites);
  return overlaps ? [...tags, OVERLAP_TAG] : tags;
}

/** Returns the row with one or more tags added. */
export function tagged<State extends object>(tags: string | readonly string[], row: Row<State>): Row<State> {
  return { ...row, tags: [...new Set((row.tags ?? []).concat(tags))] };
}

/** Combines checks into one that returns the first problem found. */
export function allOf<Outcomes>(
  ...checks: readonly ((outcomes: Outcomes) => string | undefined)[]
): (outcomes: Outcomes) => string | undefined;
export function allOf<Outcomes>(
  ...checks: readonly ((outcomes: Outcomes) => CheckResult)[]
): (outcomes: Outcomes) => CheckResult;
export function allOf<Outcomes>(
  ...checks: readonly ((outcomes: Outcomes) => CheckResult)[]
): (outcomes: Outcomes) => CheckResult {
  return (outcomes) => {
    for (const check of checks) {
      const problem = check(outcomes);
      if (problem !== undefined) return problem;
    }
    return undefined;
  };
}

/** Lets the row's next call start while this one awaits a write or a timer. */
export function overlapping(call: Call): Call {
  return { ...call, mayWait: true, defersWrites: true, timers: 0 };
}

export interface SentMessage<Content> {
  readonly to: NodeId;
  readonly message: Content;
}

/** Returns what these calls sent, in order. With `type`, returns only the messages of that type. */
export function sentBy<Content = Message>(
  outcomes: readonly Pick<CallOutcome, 'effects'>[],
  type?: string,
): readonly SentMessage<Content>[] {
  return outcomes
    .flatMap(({ effects }) => effects)
    .filter((effect) => effect.kind === 'send')
    .filter(({ message }) => type === undefined || message.type === type)
    .map(({ to, message }) => ({ to, message: message as Content }));
}

/** Checks that a row's last call writes to disk before it replies. Further writes may follow the reply. */
export function persistsBeforeReply(outcomes: readonly CallOutcome[]): Problem | undefined {
  const kinds = outcomes.at(-1)?.effects.map(({ kind }) => kind) ?? [];
  const write = kinds.indexOf('persist');
  if (write >= 0 && write < kinds.indexOf('answer')) return undefined;
  return {
    kind: 'reply-before-write',
    message:
      write < 0
        ? 'it did not write to disk; it must persist its state before replying'
        : 'it did not write to disk before replying',
    wrong: wrong.disk(),
  };
}
