import { ts } from 'ts-morph';
import type { Contract, ContractFunction } from './contract.ts';
import {
  fieldsOf,
  isAccess,
  isAssignment,
  lineOf,
  returnedBy,
  sourcesOf,
  startsAt,
  unwrap,
  usesOf,
  type TypedFile,
  type Variable,
} from './value-sources.ts';

/** A call whose promise is stored, sent or returned as if it were the result. */
export interface MissingAwait {
  readonly node: ts.CallExpression;
  readonly message: string;
}

/** The methods by which an array, Set or Map stores its argument. */
const STORING_METHODS = new Set(['push', 'unshift', 'add', 'set', 'getOrInsert']);

/** Returns the async functions that the contract declares synchronous. */
export function findWronglyAsync({ functions }: Contract): readonly ContractFunction[] {
  return functions.filter(
    ({ node, result }) =>
      ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Async &&
      !mayBePromise(result) &&
      !(result.flags & ts.TypeFlags.Unknown),
  );
}

export function findMissingAwaits(file: TypedFile, { functions }: Contract): readonly MissingAwait[] {
  const { checker, nodes } = file;
  const follow = (value: ts.Node): readonly ts.Node[] =>
    sourcesOf(value, file, (variable) => !isAwaited(variable, file));
  const found: MissingAwait[] = [];
  const seen = new Set<ts.Node>();
  const check = (value: ts.Node, use: ts.Node): void => {
    for (const node of follow(value)) {
      if (seen.has(node)) continue;
      seen.add(node);
      if (ts.isCallExpression(node) && mayBePromise(checker.getTypeAtLocation(node)))
        found.push({ node, message: describe(node, use) });
      for (const part of partsOf(node)) check(part, use);
    }
  };
  for (const node of nodes) for (const value of dataTakenBy(node, file)) check(value, node);
  // A function may return a promise, but not an object that contains one.
  for (const result of functions.flatMap(({ node }) => returnedBy(node)))
    for (const part of follow(result).flatMap(partsOf)) check(part, result);
  return found;
}

/** Returns the values that the node passes to `ctx` or stores in the state. */
function dataTakenBy(node: ts.Node, file: TypedFile): readonly ts.Node[] {
  if (isAssignment(node)) return isAccess(unwrap(node.left)) && startsAt('state', node.left, file) ? [node.right] : [];
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return [];
  const { expression: owner, name } = node.expression;
  const isStored = STORING_METHODS.has(name.text) && startsAt('state', owner, file);
  return isStored || startsAt('ctx', owner, file) ? node.arguments : [];
}

function partsOf(node: ts.Node): readonly ts.Node[] {
  if (ts.isObjectLiteralExpression(node)) return [...fieldsOf(node).values()];
  return ts.isArrayLiteralExpression(node) ? node.elements : [];
}

function mayBePromise(type: ts.Type): boolean {
  return type.isUnion() ? type.types.some(mayBePromise) : type.getSymbol()?.name === 'Promise';
}

/** Whether the code treats the variable as a promise somewhere, so that it may hold the result when it is used. */
function isAwaited(variable: Variable, file: TypedFile): boolean {
  return usesOf(variable, file).some(
    ({ parent }) =>
      ts.isAwaitExpression(parent) ||
      (ts.isPropertyAccessExpression(parent) && parent.name.text === 'then') ||
      (ts.isBinaryExpression(parent) && parent.operatorToken.kind === ts.SyntaxKind.InstanceOfKeyword),
  );
}

function describe(call: ts.CallExpression, use: ts.Node): string {
  const callee = /^[\w$.]+$/.exec(call.expression.getText())?.[0] ?? 'this call';
  const user = lineOf(use) === lineOf(call) ? 'your code' : `line ${lineOf(use)}`;
  return `${callee} returns a promise, which ${user} uses as data. Did you forget await?`;
}
