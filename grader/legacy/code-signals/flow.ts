import { Node, SyntaxKind } from 'ts-morph';
import { isFunction } from '../../diagnosis/syntax/functions.ts';
import { callsTo } from './access-paths.ts';

/** The conditions that decide whether a node is reached, the nearest first. */
export function guardsOf(node: Node, seen: ReadonlySet<Node> = new Set()): readonly Node[] {
  const guards: Node[] = [];
  let inner = node;
  for (const outer of node.getAncestors()) {
    guards.push(...conditionsOf(outer, inner), ...earlyExitConditions(outer, inner));
    if (isFunction(outer) && !seen.has(outer)) {
      // A helper inherits the guards of its call sites.
      const visited = new Set(seen).add(outer);
      guards.push(...callsTo(outer).flatMap((call) => guardsOf(call, visited)));
    }
    inner = outer;
  }
  return guards;
}

/** Returns the condition in `outer` that controls whether its child `inner` runs. */
function conditionsOf(outer: Node, inner: Node): readonly Node[] {
  if (Node.isIfStatement(outer) || Node.isWhileStatement(outer))
    return outer.getExpression() === inner ? [] : [outer.getExpression()];
  if (Node.isConditionalExpression(outer)) return outer.getCondition() === inner ? [] : [outer.getCondition()];
  if (Node.isForStatement(outer)) {
    const condition = outer.getCondition();
    return condition && condition !== inner ? [condition] : [];
  }
  const isLogical = Node.isBinaryExpression(outer) && ['&&', '||', '??'].includes(outer.getOperatorToken().getText());
  return isLogical && outer.getRight() === inner ? [outer.getLeft()] : [];
}

/** Returns the conditions of early exits, such as `if (...) return;`, that precede `inner` in a block. */
function earlyExitConditions(outer: Node, inner: Node): readonly Node[] {
  return statementsBefore(outer, inner)
    .filter(Node.isIfStatement)
    .filter((statement) => exitsBlock(statement.getThenStatement()))
    .map((statement) => statement.getExpression());
}

function statementsBefore(outer: Node, inner: Node): readonly Node[] {
  const statements = statementsOf(outer);
  const index = statements.indexOf(inner);
  return index < 0 ? [] : statements.slice(0, index);
}

function statementsOf(node: Node): readonly Node[] {
  return Node.isBlock(node) || Node.isSourceFile(node) || Node.isCaseClause(node) || Node.isDefaultClause(node)
    ? node.getStatements()
    : [];
}

/** Whether a statement ends in `return`, `throw`, `break` or `continue`. */
function exitsBlock(statement: Node): boolean {
  if (Node.isReturnStatement(statement) || Node.isThrowStatement(statement)) return true;
  if (Node.isBreakStatement(statement) || Node.isContinueStatement(statement)) return true;
  const last = Node.isBlock(statement) ? statement.getStatements().at(-1) : undefined;
  return last !== undefined && exitsBlock(last);
}

/**
 * Returns the statements that may run after a node in its function: the rest of each enclosing block, up to the first
 * unconditional exit.
 */
export function laterStatements(node: Node): readonly Node[] {
  const later: Node[] = [];
  let inner = node;
  for (const outer of node.getAncestors()) {
    const statements = statementsOf(outer);
    const index = statements.indexOf(inner);
    for (const statement of index < 0 ? [] : statements.slice(index + 1)) {
      later.push(statement);
      if (exitsBlock(statement)) return later;
    }
    if (index >= 0 && exitsBlock(inner)) return later;
    if (isFunction(outer)) return later;
    inner = outer;
  }
  return later;
}

/** Whether an `await` may run before a node, in its function or, for a helper, in a caller. */
export function isAfterAwait(node: Node, seen: ReadonlySet<Node> = new Set()): boolean {
  let inner = node;
  for (const outer of node.getAncestors()) {
    if (statementsBefore(outer, inner).some(mayAwaitAndContinue)) return true;
    if (isFunction(outer))
      return !seen.has(outer) && callsTo(outer).some((call) => isAfterAwait(call, new Set(seen).add(outer)));
    inner = outer;
  }
  return false;
}

/** Ignores an `await` in a branch that exits, since the following statements don't run after it. */
function mayAwaitAndContinue(statement: Node): boolean {
  if (Node.isIfStatement(statement)) {
    const branches = [statement.getThenStatement(), statement.getElseStatement()].filter(
      (branch) => branch !== undefined,
    );
    return hasAwait(statement.getExpression()) || branches.some((branch) => !exitsBlock(branch) && hasAwait(branch));
  }
  return hasAwait(statement);
}

function hasAwait(node: Node): boolean {
  const awaits = [
    ...(Node.isAwaitExpression(node) ? [node] : []),
    ...node.getDescendantsOfKind(SyntaxKind.AwaitExpression),
  ];
  // An `await` in a nested function doesn't suspend this one.
  return awaits.some((one) => one.getFirstAncestor(isFunction) === node.getFirstAncestor(isFunction));
}
