import type { Mutable } from '../../base/utility-types.ts';
import type { Effect } from '../../harness/cluster/hosted-node.ts';
import { isObject } from '../../harness/kernel/plain.ts';
import { copyText, type Copy } from '../../harness/protocol/safe-copy.ts';
import { clip } from '../../harness/protocol/value-text.ts';
import { describeEffects } from './describe-actions.ts';
import { describeStatement, summarizeStatement, type StatedValues, type ObservedValues } from './describe-statement.ts';
import {
  isPitfallKind,
  JAVASCRIPT_ERRORS,
  type JavaScriptError,
  type PitfallKind,
  type SeenExpression,
} from './javascript-errors.ts';
import {
  NOTE_LENGTH_MAX,
  type Execution,
  type Operand,
  type StateChange,
  type Wait,
  type Pitfall,
} from './recording.ts';
import { pathKeyOf } from './state-paths.ts';
import { expressionsIn, inEvaluationOrder, operandsOf, type Statement, type Expression } from './statements.ts';

/** How many changes and effects a note names, and how many of each are kept as data. */
const ACTIONS_MAX = 4;
const KEPT_MAX = 16;
const FIELD_LENGTH = 48;
export const ENDLESS_WAIT = 'is still waiting here when the test ends';

/** What has been observed of one execution of a statement. */
export interface RunningStatement {
  readonly index: number;
  readonly position: Pick<Execution, 'statement' | 'turn' | 'step' | 'call' | 'root' | 'caller' | 'depth' | 'nth'>;
  /** The version of its node's `StateHistory` when it began. Each slot has that of its own evaluation. */
  version: number;
  readonly slots: Map<number, Copy & Pick<Operand, 'path' | 'calls'> & { readonly version: number }>;
  /** The calls that it has made since its last value. */
  readonly openCalls: number[];
  readonly changes: StateChange[];
  readonly effects: Effect[];
  /** What other code changed while it waited. */
  readonly changesMeanwhile: StateChange[];
  readonly waits: Mutable<Wait>[];
  result?: Copy;
  /** The collection whose method it calls, and a copy from after that call. */
  liveReceiver?: unknown;
  receiver?: Copy;
  isWaiting?: boolean;
  hasWaited?: true;
  callsHelper?: true;
  hasFailedCall?: true;
}

export function beginRunning(index: number, position: RunningStatement['position']): RunningStatement {
  return {
    index,
    position,
    version: -1,
    slots: new Map(),
    openCalls: [],
    changes: [],
    effects: [],
    changesMeanwhile: [],
    waits: [],
  };
}

/** Describes a statement that has just reached an `await`. */
export function describeWait(running: RunningStatement, statement: Statement): Wait {
  const { notes } = describeExecution(running, statement, 1, new Map());
  return { notes: [...notes.filter((note) => note !== ENDLESS_WAIT), 'waits here'] };
}

export function describeExecution(
  running: RunningStatement,
  statement: Statement,
  times: number,
  stated: StatedValues,
): Omit<Execution, 'reads'> {
  const { position, changes, effects, changesMeanwhile, result, isWaiting, hasWaited, callsHelper } = running;
  const emitted = describeEffects(effects);
  const actions = [...firstFew(changes), ...firstFew(emitted)];
  const meanwhile = firstFew(changesMeanwhile).join(', ');
  const error = hasWaited ? 'the wait ends with an error' : 'stops with an error';
  // If a helper waits or throws, the note goes on the helper's line.
  const ending = result || callsHelper ? undefined : isWaiting ? ENDLESS_WAIT : error;
  const isUnawaited = hasWaited === true && statement.isInForEach === true;
  const values = describeStatement(statement, running, actions.length > 0, stated);
  const returns = statement.kind === 'return' && result ? values.slice(-1) : [];
  const notes = [
    ...values.slice(0, values.length - returns.length),
    ...actions,
    ...(meanwhile === '' ? [] : [`while it waits: ${meanwhile}`]),
    ...(isUnawaited ? ['forEach goes on without waiting for this'] : []),
    ...returns,
    ...(ending === undefined ? [] : [ending]),
  ];
  const { facts, line: summaryLine, oddity } = summarizeStatement(statement, running);
  const hasThrown = ending !== undefined && !hasWaited;
  return {
    times,
    hasFailedCall: running.hasFailedCall,
    notes: notes.map(bounded),
    returnNote: returns.map(bounded)[0],
    waits: running.waits,
    pitfall: findPitfall(statement, running),
    summary: ending === undefined || hasThrown ? boundedFacts(facts) : [ending],
    summaryLine,
    oddity: boundedFacts(oddity),
    isTruthy: result && (statement.kind !== 'condition' || Boolean(result.value)),
    operands: operandsSeen(running, statement),
    changes: truncateItems(changes),
    changesMeanwhile: truncateItems(changesMeanwhile),
    actions: truncateItems(emitted),
    outcome: hasThrown
      ? 'throws'
      : ending !== undefined || isUnawaited || meanwhile !== ''
        ? 'waits'
        : actions.length > 0
          ? 'acts'
          : 'none',
    ...position,
  };
}

function operandsSeen({ slots }: RunningStatement, statement: Statement): readonly Operand[] {
  return expressionsIn(statement).flatMap(({ slot = -1, key }) => {
    const seen = slots.get(slot);
    if (!seen) return [];
    const { value, path, calls = [] } = seen;
    return {
      slot,
      isTruthy: Boolean(value),
      ...(!isObject(value) && { key: pathKeyOf(value) }),
      ...(key !== undefined && { text: bounded(copyText(value, FIELD_LENGTH)) }),
      ...(path && { path }),
      ...(calls.length > 0 && { calls: calls.slice(0, KEPT_MAX) }),
    };
  });
}

function firstFew(items: readonly { readonly text: string }[]): readonly string[] {
  const texts = [...new Set(items.map(({ text }) => text))];
  return texts.length > ACTIONS_MAX ? [...texts.slice(0, ACTIONS_MAX - 1), 'and more'] : texts;
}

function truncateItems<Item extends { readonly text: string }>(items: readonly Item[]): readonly Item[] {
  return items.slice(0, KEPT_MAX).map((item) => ({ ...item, text: bounded(item.text) }));
}

function bounded(text: string): string {
  return clip(text, NOTE_LENGTH_MAX);
}

function boundedFacts(facts: readonly string[] = []): readonly string[] | undefined {
  return facts.length > 0 ? facts.map(bounded) : undefined;
}

const PITFALL_KINDS = Object.keys(JAVASCRIPT_ERRORS).filter(isPitfallKind);
const VALUE_LENGTH = 40;

/** Finds a pitfall of JavaScript that took effect in one execution of a statement. */
function findPitfall(statement: Statement, { slots, result }: ObservedValues): Pitfall | undefined {
  const { expression } = statement;
  if (!expression) return undefined;
  const copyOf = ({ slot = -1, literal }: Expression): Copy | undefined =>
    literal === undefined ? slots.get(slot) : { value: literal, isComplete: true };
  const seenOf = (one: Expression): SeenExpression => ({
    kind: one.kind,
    operator: one.operator ?? '',
    own: copyOf(one),
    operands: operandsOf(one).map(copyOf),
  });
  const [subject = expression] =
    expression.kind === 'await' || expression.operator === 'void' ? operandsOf(expression) : [];
  const whole = { ...statement, subject: seenOf(subject), result: result?.value };
  const inWhole = PITFALL_KINDS.find((kind) => pitfallOf(kind).inStatement?.(whole));
  if (inWhole) return { kind: inWhole };
  for (const one of inEvaluationOrder(expression)) {
    const seen = seenOf(one);
    const found = PITFALL_KINDS.find((kind) => pitfallOf(kind).inExpression?.(seen));
    if (!found) continue;
    return {
      kind: found,
      slot: one.slot,
      value: one.kind === 'call' ? copyText(seen.own?.value, VALUE_LENGTH) : undefined,
    };
  }
  return undefined;
}

function pitfallOf(kind: PitfallKind): NonNullable<JavaScriptError['pitfall']> {
  return JAVASCRIPT_ERRORS[kind].pitfall;
}
