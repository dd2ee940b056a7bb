import type { ts } from 'ts-morph';
import type { Contract } from '../contract.ts';
import type { TypedFile } from '../value-sources.ts';
import { findAssignmentsInConditions } from './assignments.ts';
import { findMisusedCollections, findDiscardedCopies } from './collections.ts';
import { findMissingReturns } from './missing-returns.ts';
import type { LintWarning } from './warning.ts';
import { findStringKeys } from './string-keys.ts';
import { findValuesImportedAsTypes, findMissingImports } from './imports.ts';

/** Finds a file's misused JavaScript, for the report and for the site's editor. `diagnostics` are TypeScript's own. */
export function findLintWarnings(
  file: TypedFile,
  contract: Contract,
  diagnostics: readonly ts.Diagnostic[],
): readonly LintWarning[] {
  const missingReturns = findMissingReturns(file, contract);
  return [
    ...findAssignmentsInConditions(file),
    ...findMisusedCollections(file),
    ...findStringKeys(file),
    ...missingReturns,
    ...findDiscardedCopies(file).filter(({ node }) => !missingReturns.some((other) => other.node === node)),
    ...findValuesImportedAsTypes(file, diagnostics),
    ...findMissingImports(file, diagnostics),
  ];
}
