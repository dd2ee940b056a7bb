import { ts } from 'ts-morph';

/** A graded file with its types. */
export interface TypedFile {
  readonly source: ts.SourceFile;
  readonly checker: ts.TypeChecker;
  /** All nodes of `source`. */
  readonly nodes: readonly ts.Node[];
}

export type Variable = ts.VariableDeclaration | ts.ParameterDeclaration;

/** A function that has a body. */
export type LocalFunction = ts.FunctionLikeDeclaration & { readonly body: ts.ConciseBody };

const CHOICE_OPERATORS = new Set([
  ts.SyntaxKind.QuestionQuestionToken,
  ts.SyntaxKind.BarBarToken,
  ts.SyntaxKind.AmpersandAmpersandToken,
]);

/** Returns a node and everything in it, in source order. */
export function nodesIn(root: ts.Node): readonly ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    ts.forEachChild(node, visit);
  };
  visit(root);
  return nodes;
}

export function lineOf(node: ts.Node): number {
  return node.getSourceFile().getLineAndCharacterOfPosition(node.getStart()).line + 1;
}

/** Removes parentheses, casts, `satisfies` and `!`. */
export function unwrap(node: ts.Node): ts.Node {
  return isWrapper(node) ? unwrap(node.expression) : node;
}

function isWrapper(node: ts.Node): node is ts.Node & { readonly expression: ts.Expression } {
  return (
    ts.isParenthesizedExpression(node) ||
    ts.isAssertionExpression(node) ||
    ts.isSatisfiesExpression(node) ||
    ts.isNonNullExpression(node)
  );
}

export function isAssignment(node: ts.Node): node is ts.BinaryExpression {
  if (!ts.isBinaryExpression(node)) return false;
  const { kind } = node.operatorToken;
  return kind >= ts.SyntaxKind.FirstAssignment && kind <= ts.SyntaxKind.LastAssignment;
}

/** Whether the node is `++` or `--`, before or after its operand. */
export function isIncrement(node: ts.Node): boolean {
  if (!ts.isPrefixUnaryExpression(node) && !ts.isPostfixUnaryExpression(node)) return false;
  return node.operator === ts.SyntaxKind.PlusPlusToken || node.operator === ts.SyntaxKind.MinusMinusToken;
}

export function isAccess(node: ts.Node): node is ts.AccessExpression {
  return ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node);
}

/** Whether an expression such as `ctx.log.append` starts at the node's `ctx` or `state`, by its name or its type. */
export function startsAt(root: 'ctx' | 'state', expression: ts.Node, file: TypedFile): boolean {
  const node = unwrap(expression);
  if (isAccess(node)) return startsAt(root, node.expression, file);
  if (!ts.isIdentifier(node)) return false;
  return node.text === root || !!file.checker.getTypeAtLocation(node).getProperty(root === 'ctx' ? 'persist' : 'own');
}

/** Returns the declaration of an identifier, if it is in the graded file. */
export function declarationOf(node: ts.Node, { source, checker }: TypedFile): ts.Declaration | undefined {
  if (!ts.isIdentifier(node)) return undefined;
  const symbol = ts.isShorthandPropertyAssignment(node.parent)
    ? checker.getShorthandAssignmentValueSymbol(node.parent)
    : checker.getSymbolAtLocation(node);
  return symbol?.valueDeclaration?.getSourceFile() === source ? symbol.valueDeclaration : undefined;
}

/** Follows names and declarations to the function or other value that they stand for. */
export function definitionOf(start: ts.Node, file: TypedFile): ts.Node {
  const seen = new Set<ts.Node>();
  let node = start;
  while (!seen.has(node)) {
    seen.add(node);
    if (ts.isVariableDeclaration(node) || ts.isPropertyAssignment(node)) node = node.initializer ?? node;
    else if (ts.isShorthandPropertyAssignment(node)) node = node.name;
    else node = declarationOf(node, file) ?? unwrap(node);
  }
  return node;
}

export function functionAt(node: ts.Node, file: TypedFile): LocalFunction | undefined {
  const definition = definitionOf(node, file);
  return ts.isFunctionLike(definition) && 'body' in definition && definition.body
    ? (definition as LocalFunction)
    : undefined;
}

export function returnedBy(owner: LocalFunction): readonly ts.Expression[] {
  if (!ts.isBlock(owner.body)) return [owner.body];
  return nodesIn(owner.body).flatMap((node) =>
    ts.isReturnStatement(node) && ts.findAncestor(node, ts.isFunctionLike) === owner ? (node.expression ?? []) : [],
  );
}

/** Returns the places that mention a variable, each with the casts and parentheses around it. */
export function usesOf(variable: Variable | ts.BindingElement, file: TypedFile): readonly ts.Node[] {
  const name = variable.name.getText();
  return file.nodes
    .filter((node) => ts.isIdentifier(node) && node.text === name && node !== variable.name)
    .filter((node) => declarationOf(node, file) === variable)
    .map((node) => ts.findAncestor(node, ({ parent }) => !isWrapper(parent)) ?? node);
}

/**
 * Returns the expressions from which a value can come. Looks through casts, conditionals, and the variables and
 * parameters for which `keepsValue` holds.
 */
export function sourcesOf(
  expression: ts.Node,
  file: TypedFile,
  keepsValue: (variable: Variable) => boolean,
): readonly ts.Node[] {
  const seen = new Set<Variable>();
  const follow = (wrapped: ts.Node): readonly ts.Node[] => {
    const node = unwrap(wrapped);
    if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse].flatMap(follow);
    if (ts.isBinaryExpression(node) && CHOICE_OPERATORS.has(node.operatorToken.kind)) return follow(node.right);
    const variable = declarationOf(node, file);
    if (!variable || !(ts.isVariableDeclaration(variable) || ts.isParameter(variable))) return [node];
    if (seen.has(variable) || !keepsValue(variable)) return [];
    seen.add(variable);
    return initialValuesOf(variable, file).flatMap(follow);
  };
  return follow(expression);
}

/** Returns a variable's initializer, or the arguments that the file passes for a parameter. */
function initialValuesOf(variable: Variable, file: TypedFile): readonly ts.Expression[] {
  if (ts.isVariableDeclaration(variable)) return variable.initializer ? [variable.initializer] : [];
  if (variable.dotDotDotToken) return [];
  const position = variable.parent.parameters.indexOf(variable);
  return file.nodes.flatMap((node) =>
    ts.isCallExpression(node) && functionAt(node.expression, file) === variable.parent
      ? (node.arguments[position] ?? [])
      : [],
  );
}

/** Returns the name and value of each field that an object literal spells out. */
export function fieldsOf({ properties }: ts.ObjectLiteralExpression): ReadonlyMap<string, ts.Expression> {
  return new Map(
    properties.flatMap((property): [string, ts.Expression][] => {
      if (ts.isShorthandPropertyAssignment(property)) return [[property.name.text, property.name]];
      if (!ts.isPropertyAssignment(property) || ts.isComputedPropertyName(property.name)) return [];
      return [[property.name.text, property.initializer]];
    }),
  );
}
