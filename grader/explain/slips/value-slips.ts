import { operandOf, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import { sourceOf } from '../recorder/describe-statement.ts';
import { inEvaluationOrder, operandsOf, variableOf, type Expression } from '../recorder/statements.ts';
import { isSlipKind } from '../recorder/javascript-errors.ts';
import { codeOf, expressionsOf, lineOf, type Suspect } from './slip.ts';

/** Log indices and terms start at 1, so a truth test is right for them, as it is for a size or an order. */
const ZERO_MEANS_NONE = /^(index|term|termAt|length|size|compare)$|^(?!find(Last)?Index$)\w+(Index|Term)$/;

/** Returns the pitfall that the recorder saw in a step, if it can be corrected. */
export function pitfallsIn(step: Step): readonly Suspect[] {
  const { kind, slot, value } = step.pitfall ?? {};
  const expression = slot === undefined ? undefined : expressionsOf(step).find((one) => one.slot === slot);
  if (!expression || !kind || !isSlipKind(kind)) return [];
  const slip = { kind, line: lineOf(step, expression), code: expression.operator, value };
  return [{ step, slip, note: value && `${slip.code}() gives ${value}`, correction: correctionOf(expression) }];
}

/** Finds `x++` and `x--` whose value is used. */
export function postfixValuesIn(graph: ExecutionGraph, step: Step): readonly Suspect[] {
  const { kind, expression: whole } = step.statement;
  return expressionsOf(step).flatMap((one): Suspect | [] => {
    const value = operandOf(step, one)?.key;
    if ((one.operator !== '++' && one.operator !== '--') || value === undefined) return [];
    // `list[i++]` and `turn++ % n` are idioms.
    const isIdiom = expressionsOf(step).some(
      (outer) => (outer.kind === 'lookup' || outer.operator === '%') && outer.parts.includes(one),
    );
    if (isIdiom || (kind === 'action' && one === whole)) return [];
    // If another line has set the counter, that line may be the one that is off by one.
    const writes = step.changes.flatMap(({ path }) => graph.writesOf(step.node, path, step.index));
    if (writes.some((write) => write.step.statement !== step.statement)) return [];
    const code = codeOf(one);
    return {
      step,
      slip: { kind: 'postfix-value', line: lineOf(step, one), code, value },
      note: `${code} gives ${value}`,
      correction: correctionOf(one),
    };
  });
}

/** Finds `<`, `<=`, `>` and `>=` with undefined. After `?.`, that is intended, unless it `hasSkipped` what is missing. */
export function orderedUndefinedIn(step: Step, hasSkipped: boolean): readonly Suspect[] {
  return expressionsOf(step).flatMap((one): Suspect | [] => {
    if (one.kind !== 'comparison' || !/^[<>]/.test(one.operator ?? '') || !operandOf(step, one)) return [];
    const missing = operandsOf(one).find((operand) => falsyKeyOf(step, operand) === 'undefined');
    if (!missing || (sourceOf(missing).includes('?.') && !hasSkipped)) return [];
    const code = codeOf(missing);
    return {
      step,
      slip: { kind: 'ordered-undefined', line: lineOf(step, one), code },
      note: `${code} is undefined`,
      correction: correctionOf(one),
    };
  });
}

/** Finds a stored or received 0 or "" whose truth is tested, and a 0, "" or false that `||` replaces. */
export function falsyValuesIn(graph: ExecutionGraph, step: Step): readonly Suspect[] {
  const suspectOf = (operand: Expression, keys: readonly string[], corrected: Expression): readonly Suspect[] => {
    const key = falsyKeyOf(step, operand);
    if (key === undefined || !keys.includes(key) || !isGiven(graph, step, operand)) return [];
    const [code, value] = [codeOf(operand), key === '' ? '""' : key];
    const slip = { kind: 'falsy-value', line: lineOf(step, operand), code, value } as const;
    return [{ step, slip, note: `${code} is ${value}`, correction: correctionOf(corrected) }];
  };
  const visit = (expression: Expression, isTested: boolean): readonly Suspect[] => {
    const { kind, operator } = expression;
    const operands = operandsOf(expression);
    const [first, second] = operands;
    if (kind !== 'logic' || !first) {
      const own = isTested ? suspectOf(expression, ['0', ''], expression) : [];
      return [...own, ...operands.flatMap((one) => visit(one, false))];
    }
    if (operator !== '||' || isTested || !second)
      return operands.flatMap((one, i) =>
        visit(one, operator === '&&' || (operator !== '??' && (i === 0 || isTested))),
      );
    const fallback = operandOf(step, expression)?.key;
    const replaced = ['0', '', 'false'].filter((key) => key !== fallback && (key !== 'false' || fallback !== 'true'));
    const own = suspectOf(first, replaced, expression);
    return [...own, ...operands.flatMap((one) => visit(one, false))];
  };
  const { kind, expression } = step.statement;
  return expression ? visit(expression, kind === 'condition') : [];
}

/** Whether the code only read a value. If it computed a 0, that may be the mistake. */
function isGiven(graph: ExecutionGraph, step: Step, expression: Expression): boolean {
  const name = variableOf(expression);
  const definition = name === undefined ? undefined : graph.assignmentsOf(step, name)[0]?.statement;
  const source = definition?.expression;
  const origin = source?.operator === '=' ? operandsOf(source).at(-1) : source;
  // The `&&` has already tested the value.
  if (origin?.operator === '&&') return false;
  // A parameter or a pattern may take a field, as `{ term }` does.
  const isField = name !== undefined && definition?.reads.includes(`.${name}`) === true && !definition.variables;
  if (isField && ZERO_MEANS_NONE.test(name)) return false;
  return [expression, origin ?? expression].every(
    (one) => ['name', 'lookup', 'call', 'logic'].includes(one.kind) && !meansNoneByZero(one),
  );
}

/** Only the names of fields and methods count. What the learner calls a variable says nothing. */
function meansNoneByZero(expression: Expression): boolean {
  return inEvaluationOrder(expression).some(({ operator = '' }) => ZERO_MEANS_NONE.test(operator));
}

function falsyKeyOf(step: Step, expression: Expression): string | undefined {
  const operand = operandOf(step, expression);
  return operand?.isTruthy === false ? operand.key : undefined;
}

function correctionOf(expression: Expression): Suspect['correction'] {
  const { slot = -1, operator } = expression;
  return { slot, operator, operands: operandsOf(expression).flatMap((operand) => operand.slot ?? []) };
}
