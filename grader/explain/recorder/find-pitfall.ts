import type { ObservedValues } from './describe-statement.ts';
import {
  isPitfallKind,
  JAVASCRIPT_ERRORS,
  type JavaScriptError,
  type PitfallKind,
  type SeenExpression,
} from './javascript-errors.ts';
import type { Pitfall } from './recording.ts';
import { copyText, type Copy } from '../../harness/protocol/safe-copy.ts';
import { inEvaluationOrder, operandsOf, type Expression, type Statement } from './statements.ts';

const PITFALL_KINDS = Object.keys(JAVASCRIPT_ERRORS).filter(isPitfallKind);
const VALUE_LENGTH = 40;

/** Finds a pitfall of JavaScript that took effect in one execution of a statement. */
export function findPitfall(statement: Statement, { slots, result }: ObservedValues): Pitfall | undefined {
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
