import { Node, SyntaxKind, ts, type SourceFile } from 'ts-morph';
import { ASSIGNMENT_OPERATOR, findChangedGlobals, parseSource } from '../../diagnosis/syntax/changed-globals.ts';
import { calledFunction, declarationOf, isFunction, unwrap, withHelpers } from '../../diagnosis/syntax/functions.ts';
import { pathsOf, memoizeByNode, valuesOf, type AccessPath } from './access-paths.ts';
import type { Call, Code, Comparison, Expression, Loop, Operation, Write } from '../../diagnosis/syntax/code.ts';
import { guardsOf, isAfterAwait, laterStatements } from './flow.ts';

const COMPARISON_OPERATORS = new Set(['===', '!==', '==', '!=', '<', '<=', '>', '>=']);
const MIRRORED: Readonly<Record<string, string>> = { '<': '>', '<=': '>=', '>': '<', '>=': '<=' };

/**
 * Parses a graded file without running it or following its imports. The analysis is approximate: it ignores types and
 * the order of assignments, and tracks aliases only through variables.
 */
export function readCode(source: string): Code {
  return codeOf([parseSource(source)]);
}

/** Returns a node and its descendants. Memoized, because nearly every query needs them. */
const subtreeOf = memoizeByNode((root: Node): readonly Node[] => [root, ...root.getDescendants()], []);

/** Implements the `Code` queries over the given syntax subtrees. */
function codeOf(roots: readonly Node[]): Code {
  const findAll = <T extends Node>(test: (node: Node) => node is T): T[] =>
    roots.flatMap((root) => subtreeOf(root).filter(test));
  const comparisons = (): Comparison[] => findAll(Node.isBinaryExpression).filter(isComparison).map(comparisonOf);
  return {
    line: roots[0]?.getStartLineNumber() ?? 1,
    in: (name) => codeOf(roots[0] ? findFunctionRegion(roots[0].getSourceFile(), name) : []),
    reads: (...paths) => roots.some((root) => reads(root, paths.map(parsePath))),
    writes: (...paths) => {
      const suffixes = paths.map(parsePath);
      return roots.flatMap(subtreeOf).flatMap((node) => writesIn(node, suffixes));
    },
    calls: (...paths) =>
      findAll(isCall)
        .filter((call) => matchesPath(call.getExpression(), paths.map(parsePath)))
        .map(callOf),
    fields: (name) => findAll(Node.isObjectLiteralExpression).flatMap((literal) => fieldsOf(literal, name)),
    compares: (some, others) => comparisons().flatMap((comparison) => orient(comparison, some, others)),
    get comparisons() {
      return comparisons();
    },
    get loops() {
      return findAll(isLoop).map(loopOf);
    },
    get awaits() {
      return [...findAll(Node.isAwaitExpression), ...findAll(isCall).filter(isThen)].map((node) => ({
        line: node.getStartLineNumber(),
      }));
    },
    get changedGlobals() {
      return roots[0] ? findChangedGlobals(roots[0].getSourceFile()) : [];
    },
  };
}

function findFunctionRegion(file: SourceFile, name: string): readonly Node[] {
  const value = file.getFunction(name) ?? file.getVariableDeclaration(name)?.getInitializer();
  if (value && isFunction(value)) return withHelpers(value);
  return file.getDescendantsOfKind(SyntaxKind.Identifier).some((identifier) => identifier.getText() === name)
    ? [file]
    : [];
}

function expressionOf(node: Node): Expression {
  const inner = unwrap(node);
  const expression: Expression = Object.defineProperties(codeOf([inner]), {
    operation: { get: () => operationOf(inner) },
    guards: { get: () => guardsOf(inner).map(expressionOf) },
    after: { get: () => codeOf(laterStatements(inner)) },
    afterAwait: { get: () => isAfterAwait(inner) },
  }) as Expression;
  return Object.assign(expression, {
    means: (...paths: readonly string[]) => matchesPath(inner, paths.map(parsePath)),
    is: (value: number) => Node.isNumericLiteral(inner) && inner.getLiteralValue() === value,
  });
}

/** Returns the binary operation of an expression, following variables that are assigned only once. */
function operationOf(node: Node, seen = new Set<Node>()): Operation | undefined {
  const inner = unwrap(node);
  if (seen.has(inner)) return undefined;
  if (Node.isBinaryExpression(inner)) {
    return {
      operator: inner.getOperatorToken().getText(),
      left: expressionOf(inner.getLeft()),
      right: expressionOf(inner.getRight()),
    };
  }
  const declaration = Node.isIdentifier(inner) ? declarationOf(inner) : undefined;
  const [value, ...more] = declaration ? valuesOf(declaration) : [];
  return value && more.length === 0 ? operationOf(value, seen.add(inner)) : undefined;
}

function parsePath(path: string): AccessPath {
  return path.replaceAll('[]', '.[]').replaceAll('()', '.()').split('.');
}

function matchesPath(node: Node, suffixes: readonly AccessPath[]): boolean {
  return pathsOf(node).some((path) =>
    suffixes.some((end) => end.every((segment, i) => path[path.length - end.length + i] === segment)),
  );
}

/** Whether a node reads one of the paths, directly or through variables and helpers. */
function reads(root: Node, suffixes: readonly AccessPath[], seen = new Set<Node>()): boolean {
  if (seen.has(root)) return false;
  seen.add(root);
  const nodes = subtreeOf(root).filter(
    (node) =>
      Node.isIdentifier(node) ||
      Node.isPropertyAccessExpression(node) ||
      Node.isElementAccessExpression(node) ||
      Node.isCallExpression(node),
  );
  return nodes.some((node) => {
    if (!isFieldName(node) && matchesPath(node, suffixes)) return true;
    if (Node.isCallExpression(node)) {
      const fn = calledFunction(node);
      return fn !== undefined && reads(fn, suffixes, seen);
    }
    const declaration = Node.isIdentifier(node) && !isFieldName(node) ? declarationOf(node) : undefined;
    return declaration !== undefined && valuesOf(declaration).some((value) => reads(value, suffixes, seen));
  });
}

/** Whether a node is a property name, such as `length` in `log.length`, rather than a variable reference. */
function isFieldName(node: Node): boolean {
  const parent = node.getParent();
  return (
    Node.isIdentifier(node) &&
    ((Node.isPropertyAccessExpression(parent) && parent.getNameNode() === node) ||
      (Node.isPropertyAssignment(parent) && parent.getNameNode() === node))
  );
}

function writesIn(node: Node, suffixes: readonly AccessPath[]): Write[] {
  const write = (operator: string, value: Node | undefined): Write[] => [
    Object.assign(expressionOf(node), { operator, value: value && expressionOf(value) }),
  ];
  if (Node.isBinaryExpression(node)) {
    const operator = node.getOperatorToken().getText();
    return ASSIGNMENT_OPERATOR.test(operator) && matchesPath(node.getLeft(), suffixes)
      ? write(operator, node.getRight())
      : [];
  }
  if (Node.isPostfixUnaryExpression(node) || Node.isPrefixUnaryExpression(node)) {
    const operator = ts.tokenToString(node.getOperatorToken()) ?? '';
    return ['++', '--'].includes(operator) && matchesPath(node.getOperand(), suffixes)
      ? write(operator, undefined)
      : [];
  }
  if (!Node.isCallExpression(node) || node.getExpression().getText() !== 'Object.assign') return [];
  const [target, literal] = node.getArguments();
  if (!target || !literal || !Node.isObjectLiteralExpression(literal)) return [];
  const names = suffixes.filter((path) => path.length === 1).map(([name = '']) => name);
  return names
    .flatMap((name) => fieldsOf(literal, name))
    .map((value) => Object.assign(expressionOf(node), { operator: '=', value }));
}

function fieldsOf(literal: Node, name: string): Expression[] {
  if (!Node.isObjectLiteralExpression(literal)) return [];
  return literal.getProperties().flatMap((property) => {
    if (Node.isSpreadAssignment(property)) return name === '...' ? [expressionOf(property.getExpression())] : [];
    if (Node.isShorthandPropertyAssignment(property))
      return property.getName() === name ? [expressionOf(property.getNameNode())] : [];
    const value =
      Node.isPropertyAssignment(property) && property.getName() === name ? property.getInitializer() : undefined;
    return value ? [expressionOf(value)] : [];
  });
}

type CallNode = Node & { getExpression(): Node; getArguments(): Node[] };

const isCall = (node: Node): node is CallNode => Node.isCallExpression(node) || Node.isNewExpression(node);

function isThen(call: CallNode): boolean {
  const callee = call.getExpression();
  return Node.isPropertyAccessExpression(callee) && callee.getName() === 'then';
}

function callOf(call: CallNode): Call {
  return Object.assign(expressionOf(call), { args: call.getArguments().map(expressionOf) });
}

type BinaryNode = Node & { getLeft(): Node; getRight(): Node; getOperatorToken(): Node };

const isComparison = (node: BinaryNode): boolean => COMPARISON_OPERATORS.has(node.getOperatorToken().getText());

function comparisonOf(node: BinaryNode): Comparison {
  return Object.assign(expressionOf(node), {
    operator: node.getOperatorToken().getText(),
    left: expressionOf(node.getLeft()),
    right: expressionOf(node.getRight()),
  });
}

/** Returns the comparison with `some` on the left and `others` on the right, or nothing if it doesn't compare them. */
function orient(comparison: Comparison, some: readonly string[], others: readonly string[]): Comparison[] {
  const { operator, left, right } = comparison;
  if (left.reads(...some) && right.reads(...others)) return [comparison];
  if (!left.reads(...others) || !right.reads(...some)) return [];
  return [Object.assign(comparison, { operator: MIRRORED[operator] ?? operator, left: right, right: left })];
}

const isLoop = (node: Node): node is Node =>
  Node.isForStatement(node) || Node.isWhileStatement(node) || Node.isDoStatement(node) || Node.isForOfStatement(node);

function loopOf(loop: Node): Loop {
  const condition = Node.isForStatement(loop)
    ? loop.getCondition()
    : Node.isWhileStatement(loop) || Node.isDoStatement(loop)
      ? loop.getExpression()
      : undefined;
  const exits = [
    ...loop.getDescendantsOfKind(SyntaxKind.BreakStatement),
    ...loop.getDescendantsOfKind(SyntaxKind.ReturnStatement),
  ];
  const ends = exits.flatMap((exit) =>
    guardsOf(exit).filter((guard) => loop.getDescendants().includes(guard) && guard !== condition),
  );
  return {
    line: loop.getStartLineNumber(),
    counts: loopDirection(loop),
    ends: [...(condition ? [condition] : []), ...ends].map(expressionOf),
  };
}

function loopDirection(loop: Node): Loop['counts'] {
  const scope = Node.isForStatement(loop) ? loop.getIncrementor() : loop;
  const steps = scope ? subtreeOf(scope).map(stepDirection) : [];
  const [up, down] = [steps.includes('up'), steps.includes('down')];
  return up === down ? undefined : up ? 'up' : 'down';
}

const DIRECTION_BY_OPERATOR: Readonly<Partial<Record<SyntaxKind, Loop['counts']>>> = {
  [SyntaxKind.PlusPlusToken]: 'up',
  [SyntaxKind.PlusEqualsToken]: 'up',
  [SyntaxKind.MinusMinusToken]: 'down',
  [SyntaxKind.MinusEqualsToken]: 'down',
};

/** Returns the direction of an increment or decrement by one, and undefined for any other node. */
function stepDirection(node: Node): Loop['counts'] {
  if (Node.isPrefixUnaryExpression(node) || Node.isPostfixUnaryExpression(node))
    return DIRECTION_BY_OPERATOR[node.getOperatorToken()];
  return Node.isBinaryExpression(node) && expressionOf(node.getRight()).is(1)
    ? DIRECTION_BY_OPERATOR[node.getOperatorToken().getKind()]
    : undefined;
}
