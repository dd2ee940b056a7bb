import { ts } from 'ts-morph';
import { findStubs } from '../../../workbook/find-stubs.ts';

/** The parts of the language worker that need TypeScript. They are one download. */
export { createEditorService } from './editor-service.ts';
export { typeCheck } from './type-check.ts';

export function hasStubs(source: string): boolean {
  return findStubs(ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest)).hasStubs;
}
