import type { ts } from 'ts-morph';
import type { Contract } from '../contract.ts';
import type { TypedFile } from '../value-sources.ts';
import { findAssignmentsInConditions } from './assignments.ts';
import { findMisusedCollections } from './collections.ts';
import { findMissingReturns } from './missing-returns.ts';
import type { LintWarning } from './warning.ts';
import { findStringKeys } from './string-keys.ts';
import { findValuesImportedAsTypes } from './type-imports.ts';
import { findMissingImports } from './missing-imports.ts';

/** Finds a file's misused JavaScript, for the report and for the site's editor. `diagnostics` are TypeScript's own. */
export function findLintWarnings(
  file: TypedFile,
  contract: Contract,
  diagnostics: readonly ts.Diagnostic[],
): readonly LintWarning[] {
  return [
    ...findAssignmentsInConditions(file),
    ...findMisusedCollections(file),
    ...findStringKeys(file),
    ...findMissingReturns(file, contract),
    ...findValuesImportedAsTypes(file, diagnostics),
    ...findMissingImports(file, diagnostics),
  ];
}
