import type { AnyNode, IfStatement } from 'acorn';
import { ancestor } from 'acorn-walk';
import type { Branches, CodeRange } from '../../../explain/recorder/statements.ts';

const LOOP = /^(While|DoWhile|For|ForIn|ForOf)Statement$/;

/** Returns the code that each outcome of an `if` skips. `ancestors` ends with the statement. */
export function branchesOfIf(node: IfStatement, ancestors: readonly AnyNode[]): Branches {
  const { consequent, alternate } = node;
  const whenTrue = alternate ? [rangeOf(alternate)] : [];
  const whenFalse = [rangeOf(consequent)];
  const controlled = [...whenTrue, ...whenFalse];
  const onJump = (jump: AnyNode, _: unknown, inner: readonly AnyNode[]): void => {
    if (inner.some(isFunction)) return;
    const skipped = rangeSkippedBy(jump, [...ancestors, ...inner.slice(1)]);
    controlled.push(skipped);
    if (jump === lastStatementOf(consequent)) whenTrue.push(skipped);
    if (alternate && jump === lastStatementOf(alternate)) whenFalse.push(skipped);
  };
  ancestor(node, {
    ReturnStatement: onJump,
    ThrowStatement: onJump,
    BreakStatement: onJump,
    ContinueStatement: onJump,
  });
  return { whenTrue, whenFalse, controlled };
}

/** Describes a loop or a `switch`, whose body may not run. */
export function branchesAround(body: AnyNode): Branches {
  return { whenTrue: [], whenFalse: [rangeOf(body)], controlled: [rangeOf(body)] };
}

/** Returns the innermost loop of the innermost function. */
export function enclosingLoop(ancestors: readonly AnyNode[]): AnyNode | undefined {
  const nearest = ancestors.findLast((node) => isFunction(node) || node.type === 'StaticBlock' || LOOP.test(node.type));
  return nearest && LOOP.test(nearest.type) ? nearest : undefined;
}

/** Returns the rest of the function, loop or iteration. Leaving a loop also skips its later iterations. */
function rangeSkippedBy(jump: AnyNode, ancestors: readonly AnyNode[]): CodeRange {
  const inFunction = ancestors.slice(Math.max(0, ancestors.findLastIndex(isFunction)));
  const isTarget = ({ type }: AnyNode): boolean =>
    jump.type === 'ContinueStatement'
      ? LOOP.test(type)
      : jump.type === 'BreakStatement' && (LOOP.test(type) || type === 'SwitchStatement');
  const left = inFunction.slice(Math.max(0, inFunction.findLastIndex(isTarget)));
  // A `catch` or `finally` block may still run.
  const guarded = left.findLast(
    (one) => one.type === 'TryStatement' && (one.finalizer || jump.type === 'ThrowStatement'),
  );
  const end = guarded?.type === 'TryStatement' ? guarded.block.end : (left[0]?.end ?? jump.end);
  const loop = jump.type === 'ContinueStatement' ? undefined : left.find(({ type }) => LOOP.test(type));
  return [loop?.start ?? jump.end, end];
}

function lastStatementOf(node: AnyNode): AnyNode | undefined {
  return node.type === 'BlockStatement' ? node.body.at(-1) : node;
}

function isFunction({ type }: AnyNode): boolean {
  return type.includes('Function');
}

function rangeOf({ start, end }: AnyNode): CodeRange {
  return [start, end];
}
