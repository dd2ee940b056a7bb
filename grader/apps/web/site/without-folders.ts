import { WORKBOOK_ROOT } from './book.ts';

const FOLDERS = new RegExp(String.raw`(?<=import\(")${WORKBOOK_ROOT}/(?:[^/"]+/)*`, 'g');

/** TypeScript names a module by its whole path, as in `import("/workbook/tasks/…/contract")`. The site has no folders. */
export function withoutFolders(typeScriptText: string): string {
  return typeScriptText.replace(FOLDERS, '');
}
