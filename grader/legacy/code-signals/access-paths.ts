import { Node, SyntaxKind, type Identifier, type ParameterDeclaration } from 'ts-morph';
import { declarationOf, isFunction, unwrap, type FunctionNode } from '../../diagnosis/syntax/functions.ts';

/** An access path that an expression resolves to, such as `['$0', 'log', 'length']`. An expression may have several. */
export type AccessPath = readonly string[];

/** Limit on paths per expression. Hand-written code stays below it. */
const PATHS_MAX = 20;

/** Methods that return a collection of their receiver's elements. */
const COLLECTION_METHODS = new Set([
  'slice',
  'filter',
  'concat',
  'toReversed',
  'toSorted',
  'reverse',
  'sort',
  'values',
  'entries',
  'toSpliced',
]);
const ELEMENT_METHODS = new Set(['at', 'find', 'findLast', 'pop', 'shift']);
/** Methods whose callback takes an element as its first parameter. */
const CALLBACK_METHODS = new Set([
  'map',
  'flatMap',
  'filter',
  'find',
  'findLast',
  'findIndex',
  'findLastIndex',
  'some',
  'every',
  'forEach',
]);

/** Returns all paths that an expression may resolve to; none for a computed value. */
export function pathsOf(node: Node): readonly AccessPath[] {
  return distinctPathsOf(unwrap(node));
}

/** Memoized, because variables may refer to each other in cycles or reach the same node by many routes. */
const distinctPathsOf = memoizeByNode((node: Node): readonly AccessPath[] => {
  const paths = pathsOfUnwrapped(node);
  return paths
    .filter((path, i) => paths.findIndex((other) => other.join('.') === path.join('.')) === i)
    .slice(0, PATHS_MAX);
}, []);

function pathsOfUnwrapped(inner: Node): readonly AccessPath[] {
  if (Node.isPropertyAccessExpression(inner)) return extend(pathsOf(inner.getExpression()), inner.getName());
  if (Node.isElementAccessExpression(inner)) {
    const key = inner.getArgumentExpression();
    return extend(pathsOf(inner.getExpression()), key && Node.isStringLiteral(key) ? key.getLiteralText() : '[]');
  }
  if (Node.isCallExpression(inner)) return pathsOfCall(inner);
  if (Node.isConditionalExpression(inner)) return [...pathsOf(inner.getWhenTrue()), ...pathsOf(inner.getWhenFalse())];
  if (Node.isBinaryExpression(inner) && ['??', '||'].includes(inner.getOperatorToken().getText())) {
    return [...pathsOf(inner.getLeft()), ...pathsOf(inner.getRight())];
  }
  if (Node.isArrayLiteralExpression(inner)) {
    // Treat a copy such as `[...log]` like the original.
    return inner.getElements().flatMap((element) => (Node.isSpreadElement(element) ? pathsOf(element) : []));
  }
  return Node.isIdentifier(inner) ? pathsOfName(inner) : [];
}

function pathsOfCall(call: Node & { getExpression(): Node }): readonly AccessPath[] {
  const callee = unwrap(call.getExpression());
  if (!Node.isPropertyAccessExpression(callee)) return extend(pathsOf(callee), '()');
  const [name, receiverPaths] = [callee.getName(), pathsOf(callee.getExpression())];
  const isObject = callee.getExpression().getText() === 'Object';
  const [argument] = Node.isCallExpression(call) ? call.getArguments() : [];
  if (isObject && argument && (name === 'values' || name === 'entries')) return pathsOf(argument);
  if (COLLECTION_METHODS.has(name)) return receiverPaths;
  return ELEMENT_METHODS.has(name) ? extend(receiverPaths, '[]') : extend(extend(receiverPaths, name), '()');
}

/** Appends a segment to each path. A computed base becomes `?`, so its properties still match by name. */
function extend(paths: readonly AccessPath[], segment: string): readonly AccessPath[] {
  return (paths.length > 0 ? paths : [['?']]).map((path) => [...path, segment]);
}

function pathsOfName(name: Identifier): readonly AccessPath[] {
  const declaration = declarationOf(name);
  if (declaration === undefined) return [[name.getText()]];
  return pathsOfDeclaration(declaration);
}

function pathsOfDeclaration(declaration: Node): readonly AccessPath[] {
  if (Node.isBindingElement(declaration)) return pathsOfBinding(declaration);
  if (Node.isParameterDeclaration(declaration)) return pathsOfParameter(declaration);
  if (!Node.isVariableDeclaration(declaration)) return [];
  const loop = declaration.getFirstAncestorByKind(SyntaxKind.ForOfStatement);
  if (loop?.getInitializer() === declaration.getParent()) return extend(pathsOf(loop.getExpression()), '[]');
  return valuesOf(declaration).flatMap(pathsOf);
}

function pathsOfBinding(element: Node): readonly AccessPath[] {
  if (!Node.isBindingElement(element)) return [];
  const pattern = element.getParent();
  const source = pathsOfPattern(pattern.getParent());
  if (Node.isObjectBindingPattern(pattern))
    return extend(source, element.getPropertyNameNode()?.getText() ?? element.getName());
  // In `[i, entry] of list.entries()`, only the second binding is an element.
  const isKey = pattern.getElements()[0] === element && destructuresEntries(pattern);
  return isKey ? [] : destructuresEntries(pattern) ? source : extend(source, '[]');
}

/** Returns the paths of the value being destructured. */
function pathsOfPattern(owner: Node): readonly AccessPath[] {
  return Node.isBindingElement(owner) ? pathsOfBinding(owner) : pathsOfDeclaration(owner);
}

function destructuresEntries(pattern: Node): boolean {
  const source =
    pattern.getFirstAncestorByKind(SyntaxKind.ForOfStatement)?.getExpression() ??
    callOfCallback(pattern)?.getExpression();
  return source !== undefined && /\.entries\b/.test(source.getText()) && /entries\(/.test(source.getText());
}

function callOfCallback(node: Node): (Node & { getExpression(): Node }) | undefined {
  const fn = node.getFirstAncestor(isFunction);
  const call = fn?.getParent();
  return Node.isCallExpression(call) ? call : undefined;
}

/**
 * Resolves a parameter. An array callback's first parameter is an element of the array. A named function's parameter
 * resolves to the arguments passed in this file, or to `$0`, `$1`, ... by position if there are none.
 */
function pathsOfParameter(parameter: ParameterDeclaration): readonly AccessPath[] {
  const fn = parameter.getParent();
  // The key of an index signature is a parameter too.
  if (!isFunction(fn)) return [];
  const position = fn.getParameters().indexOf(parameter);
  const call = fn.getParent();
  if (Node.isCallExpression(call)) {
    const callee = unwrap(call.getExpression());
    if (position > 0 || !Node.isPropertyAccessExpression(callee) || !CALLBACK_METHODS.has(callee.getName())) return [];
    return extend(pathsOf(callee.getExpression()), '[]');
  }
  const args = callsTo(fn).flatMap((one) => one.getArguments()[position] ?? []);
  return args.length > 0 ? args.flatMap(pathsOf) : [[`$${position}`]];
}

/**
 * Returns the calls to a function in this file. An exported function has none, because the harness is taken to be its
 * caller.
 */
export const callsTo = memoizeByNode((fn: FunctionNode): readonly (Node & { getArguments(): Node[] })[] => {
  const owner = Node.isFunctionDeclaration(fn) ? fn : fn.getParent();
  if (!Node.isFunctionDeclaration(owner) && !Node.isVariableDeclaration(owner)) return [];
  if (owner.isExported()) return [];
  return fn
    .getSourceFile()
    .getDescendantsOfKind(SyntaxKind.CallExpression)
    .filter((call) => {
      const callee = unwrap(call.getExpression());
      return Node.isIdentifier(callee) && declarationOf(callee) === owner;
    });
}, []);

/** Returns a variable's initializer and every value assigned to it later. */
export function valuesOf(declaration: Node): readonly Node[] {
  if (!Node.isVariableDeclaration(declaration)) return [];
  const initial = declaration.getInitializer();
  return [...(initial ? [initial] : []), ...assignmentsTo(declaration)];
}

const assignmentsTo = memoizeByNode((declaration: Node): readonly Node[] => {
  const scope = declaration.getFirstAncestor((node) => isFunction(node) || Node.isSourceFile(node));
  return (scope?.getDescendantsOfKind(SyntaxKind.BinaryExpression) ?? [])
    .filter((node) => {
      const target = unwrap(node.getLeft());
      return (
        /^(\?\?|\|\||&&|[-+*])?=$/.test(node.getOperatorToken().getText()) &&
        Node.isIdentifier(target) &&
        declarationOf(target) === declaration
      );
    })
    .map((node) => node.getRight());
}, []);

/** Memoizes a function per syntax node. A recursive call for a node still being computed returns `cycleValue`. */
export function memoizeByNode<In extends Node, Out>(compute: (node: In) => Out, cycleValue: Out): (node: In) => Out {
  const cache = new WeakMap<In, Out>();
  return (node) => {
    const cached = cache.get(node);
    if (cached !== undefined) return cached;
    cache.set(node, cycleValue);
    const result = compute(node);
    cache.set(node, result);
    return result;
  };
}
