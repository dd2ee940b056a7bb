import { ts } from 'ts-morph';
import { findTypeErrors, LIBRARY } from '../../../../grading/diagnosis/syntax/type-errors.ts';
import type { FoundTypeError } from '../../../../grading/results/model.ts';
import type { SourceText, WorkbookTypes } from './language-data.ts';

/** Runs the diagnosis's type check on files in memory. */
export function typeCheck(
  { files, nodeGlobals }: WorkbookTypes,
  { path, source }: SourceText,
): readonly FoundTypeError[] {
  const readFile = (file: string): string | undefined => (file === path ? source : files[file]);
  const host: ts.CompilerHost = {
    readFile,
    fileExists: (file) => readFile(file) !== undefined,
    // `findTypeErrors` parses the files itself.
    getSourceFile: () => undefined,
    getDefaultLibLocation: () => LIBRARY,
    getDefaultLibFileName: (options) => `${LIBRARY}/${ts.getDefaultLibFileName(options)}`,
    getCurrentDirectory: () => '/',
    getCanonicalFileName: (file) => file,
    useCaseSensitiveFileNames: () => true,
    getNewLine: () => '\n',
    writeFile: () => undefined,
  };
  return findTypeErrors(path, { host, globals: Object.fromEntries(nodeGlobals.map((name) => [name, true])) });
}
