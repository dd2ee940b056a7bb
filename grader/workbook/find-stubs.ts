import { ts } from 'ts-morph';

export interface StubFacts {
  /** The file still calls the placeholder `notWritten`, other than in dead code after a `return` or `throw`. */
  readonly hasStubs: boolean;
  /** No function does anything but call `notWritten`. */
  readonly isStarter: boolean;
}

const STUB = 'notWritten';

export function findStubs(file: ts.SourceFile): StubFacts {
  const nodes = liveNodes(file);
  const aliases = nodes.filter(ts.isImportSpecifier).filter(({ propertyName }) => propertyName?.text === STUB);
  const names = new Set([STUB, ...aliases.map(({ name }) => name.text)]);
  const isStubCall = (node: ts.Node): boolean => {
    if (!ts.isCallExpression(node)) return false;
    const callee = ts.isPropertyAccessExpression(node.expression) ? node.expression.name : node.expression;
    return ts.isIdentifier(callee) && names.has(callee.text);
  };
  const isStubBody = (node: ts.Node | undefined): boolean => {
    if (!node) return false;
    if (ts.isBlock(node)) return node.statements.length === 1 && isStubBody(node.statements[0]);
    return ts.isReturnStatement(node) || ts.isExpressionStatement(node)
      ? isStubBody(node.expression)
      : isStubCall(node);
  };
  const bodies = nodes.filter(ts.isFunctionLike).flatMap((node) => ('body' in node ? (node.body ?? []) : []));
  const hasStubs = nodes.some(isStubCall);
  return { hasStubs, isStarter: hasStubs && bodies.every(isStubBody) };
}

/** Collects a node and its descendants, except statements that follow a `return` or `throw`. */
function liveNodes(node: ts.Node, nodes: ts.Node[] = []): readonly ts.Node[] {
  nodes.push(node);
  let hasExited = false;
  node.forEachChild((child) => {
    if (!hasExited || ts.isFunctionDeclaration(child)) liveNodes(child, nodes);
    hasExited ||= ts.isBlock(node) && (ts.isReturnStatement(child) || ts.isThrowStatement(child));
  });
  return nodes;
}
