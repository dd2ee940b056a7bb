import { ts } from 'ts-morph';
import { digestOf } from '../../harness/trace/trace.ts';
import { analyzeSource } from '../../base/source/analyze-source.ts';

/** Facts from the syntax tree of a task's file. The code is parsed, never run. */
export interface SourceFacts {
  /** The file still calls the placeholder `notWritten`, other than in dead code after a `return` or `throw`. */
  readonly hasStubs: boolean;
  /** No function does anything but call `notWritten`. */
  readonly isStarter: boolean;
  /** Equal for files that differ only in comments, layout and imports. */
  readonly codeHash: string;
}

const STUB = 'notWritten';
/** Crafted input can take the parser exponential time; a solution takes milliseconds. */
export const PARSE_MS_MAX = 5000;

/**
 * Inspects a learner's file. One that is too deep or too slow to parse is assumed to have no stubs, and its raw text is
 * hashed.
 */
export function inspectSource(source: string, timeout = PARSE_MS_MAX): SourceFacts {
  return (
    analyzeSource(source, timeout, inspectFile) ?? { hasStubs: false, isStarter: false, codeHash: digestOf(source) }
  );
}

export function inspectFile(file: ts.SourceFile): SourceFacts {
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
  return { hasStubs, isStarter: hasStubs && bodies.every(isStubBody), codeHash: digestOf(serialize(file)) };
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

/**
 * The tree as text, which leaves out comments, spacing, quotes and optional punctuation. It must stay the same, because
 * class results and the table of released solutions store its hash.
 */
function serialize(node: ts.Node): string {
  if (ts.isImportDeclaration(node) || ts.isEmptyStatement(node)) return '';
  if (ts.isParenthesizedExpression(node)) return serialize(node.expression);
  const { text, operator } = node as { readonly text?: string; readonly operator?: number };
  const declarationKind = node.flags & ts.NodeFlags.BlockScoped;
  let serialized = ts.isSourceFile(node) ? '' : JSON.stringify([node.kind, text, operator, declarationKind]);
  node.forEachChild((child) => {
    serialized += serialize(child);
  });
  return `(${serialized})`;
}
