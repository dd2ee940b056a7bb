import * as harness from '../../../../api/harness.ts';
import { ts } from 'ts-morph';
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

/** '…' cannot be used as a value because it was imported using 'import type'. */
const IMPORTED_AS_TYPE = 1361;

/** Finds the classes, functions and constants that are imported with `type` and then used. */
export function findValuesImportedAsTypes(
  { nodes }: TypedFile,
  diagnostics: readonly ts.Diagnostic[],
): readonly LintWarning[] {
  const starts = new Set(diagnostics.filter(({ code }) => code === IMPORTED_AS_TYPE).map(({ start }) => start));
  const uses = nodes.filter(ts.isIdentifier).filter((node) => starts.has(node.getStart()));
  return nodes.filter(ts.isImportSpecifier).flatMap((node) => {
    const name = node.name.text;
    const effects = uses.filter(({ text }) => text === name);
    if (effects.length === 0) return [];
    const fix = node.isTypeOnly ? 'Remove the `type` before it' : 'Move it to an `import` without `type`';
    return {
      node,
      effects,
      message: `${name} is imported with \`type\`, so it doesn't exist when the code runs. ${fix}.`,
    };
  });
}
