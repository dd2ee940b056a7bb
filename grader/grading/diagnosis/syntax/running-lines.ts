import { ts } from 'ts-morph';
import { lineOf } from './value-sources.ts';

/**
 * Returns the lines of which at least one runs if the node does: those of its statement, or of its function if it is
 * part of the signature. A type has none. Returns undefined outside functions, where code runs when the file loads.
 */
export function runningLinesOf(node: ts.Node): readonly number[] | undefined {
  if (ts.findAncestor(node, ts.isPartOfTypeNode)) return [];
  if (node.kind === ts.SyntaxKind.CloseBraceToken) return [lineOf(node)];
  if (!ts.findAncestor(node, ts.isFunctionLike)) return undefined;
  const unit = ts.findAncestor(node, (one) => ts.isStatement(one) || ts.isFunctionLike(one)) ?? node;
  const first = lineOf(unit);
  const last = unit.getSourceFile().getLineAndCharacterOfPosition(unit.end).line + 1;
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}
