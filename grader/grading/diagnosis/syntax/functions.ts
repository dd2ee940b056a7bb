import { Node, SyntaxKind, type Identifier, type ParameterDeclaration } from 'ts-morph';

/** A function declaration, function expression, arrow function or method. */
export type FunctionNode = Node & { getParameters(): ParameterDeclaration[] };

export function isFunction(node: Node): node is FunctionNode {
  return (
    Node.isFunctionDeclaration(node) ||
    Node.isFunctionExpression(node) ||
    Node.isArrowFunction(node) ||
    Node.isMethodDeclaration(node)
  );
}

/** Strips wrappers that don't change the access path: parentheses, type assertions, `await` and spread. */
export function unwrap(node: Node): Node {
  if (Node.isParenthesizedExpression(node) || Node.isAsExpression(node) || Node.isNonNullExpression(node))
    return unwrap(node.getExpression());
  if (Node.isSatisfiesExpression(node) || Node.isAwaitExpression(node) || Node.isSpreadElement(node))
    return unwrap(node.getExpression());
  return node;
}

/** Returns the declaration of an identifier in this file; undefined for a global such as `Math`. */
export function declarationOf(name: Identifier): Node | undefined {
  const parent = name.getParent();
  // In the shorthand `{ entries }`, the identifier's symbol is the property, not the variable.
  if (Node.isShorthandPropertyAssignment(parent)) return parent.getValueSymbol()?.getDeclarations()[0];
  return name.getSymbol()?.getDeclarations()[0];
}

/** The function that a call runs, if it is declared in this file. */
export function calledFunction(call: Node & { getExpression(): Node }): FunctionNode | undefined {
  const callee = unwrap(call.getExpression());
  const declaration = Node.isIdentifier(callee) ? declarationOf(callee) : undefined;
  if (declaration && isFunction(declaration)) return declaration;
  const value = Node.isVariableDeclaration(declaration) ? declaration.getInitializer() : undefined;
  return value && isFunction(value) ? value : undefined;
}

/** Returns `fn` and the functions in this file that it calls, transitively. */
export function withHelpers(fn: FunctionNode): readonly FunctionNode[] {
  const found = new Set<FunctionNode>([fn]);
  for (const one of found) {
    for (const call of one.getDescendantsOfKind(SyntaxKind.CallExpression)) {
      const helper = calledFunction(call);
      // A nested function is already covered by its enclosing function.
      if (helper && ![...found].some((outer) => helper === outer || helper.getAncestors().includes(outer)))
        found.add(helper);
    }
  }
  return [...found];
}
