import { createHash } from 'node:crypto';
import { ts } from 'ts-morph';
import { analyzeSource } from '../support/analyze-source.ts';
import { findStubs, type StubFacts } from './find-stubs.ts';

/** Facts from the syntax tree of a task's file. The code is parsed, never run. */
export interface SourceFacts extends StubFacts {
  /** Equal for files that differ only in comments, layout and imports. */
  readonly codeHash: string;
}

/** Crafted input can take the parser exponential time; a solution takes milliseconds. */
const PARSE_MS_MAX = 5000;

/**
 * Inspects a learner's file. One that is too deep or too slow to parse is assumed to have no stubs, and its raw text is
 * hashed.
 */
export function inspectSource(source: string, timeout = PARSE_MS_MAX): SourceFacts {
  return analyzeSource(source, timeout, inspect) ?? { hasStubs: false, isStarter: false, codeHash: sha256(source) };
}

function inspect(file: ts.SourceFile): SourceFacts {
  return { ...findStubs(file), codeHash: sha256(serialize(file)) };
}

/** The tree as text, which leaves out comments, spacing, quotes and optional punctuation. */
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

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
