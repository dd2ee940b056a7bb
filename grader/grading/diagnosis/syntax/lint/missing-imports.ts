import { ts } from 'ts-morph';
import * as harness from '../../../../api/harness.ts';
import type { TypedFile } from '../value-sources.ts';
import type { LintWarning } from './warning.ts';

/** "Cannot find name", without and with a suggestion, and the same for a shorthand property. */
const UNKNOWN_NAME = new Set([2304, 2552, 18004]);

/** Finds the uses of values that `#harness` exports, but the file doesn't import. */
export function findMissingImports(
  { nodes }: TypedFile,
  diagnostics: readonly ts.Diagnostic[],
): readonly LintWarning[] {
  const starts = new Set(diagnostics.filter(({ code }) => UNKNOWN_NAME.has(code)).map(({ start }) => start));
  return nodes
    .filter(ts.isIdentifier)
    .filter((node) => starts.has(node.getStart()) && Object.hasOwn(harness, node.text) && !ts.isPartOfTypeNode(node))
    .map((node) => ({
      node,
      kind: 'missing-import',
      message: `${node.text} is not imported. Add \`import { ${node.text} } from '#harness';\` at the top of your file.`,
    }));
}
