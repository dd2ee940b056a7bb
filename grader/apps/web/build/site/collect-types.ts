import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { ts } from 'ts-morph';
import { ADDITIONS_FILE, diskEnvironment, LIBRARY } from '../../../../grading/diagnosis/syntax/type-errors.ts';
import { archiveKey } from '../../../../grading/workbook/archive.ts';
import { taskFolder } from '../../../../grading/workbook/task-folders.ts';
import { nodeConsole } from '../../../../harness/cluster/console/node-console.ts';
import { WORKBOOK_ROOT } from '../../site/book.ts';
import type { WorkbookTypes } from '../../site/language/language-data.ts';
import type { SiteSource } from './site-source.ts';

const consoleMethods = Object.keys(nodeConsole).map((name) => `${name}(...data: any[]): void;`);

/** Declares the globals of Node.js that a solution may want, in place of `@types/node`. */
const GLOBAL_DECLARATIONS = `
/** Prints never change a result. They are shown with the test's report. */
declare const console: { ${consoleMethods.join(' ')} };
/** Returns a deep copy of a value. */
declare function structuredClone<T>(value: T): T;
declare function queueMicrotask(callback: () => void): void;
/** The simulator has its own time. Use \`ctx.after\` or \`ctx.setTimer\` instead. */
declare function setTimeout(callback: (...args: any[]) => void, ms?: number, ...args: any[]): number;
/** The simulator has its own time. Use \`ctx.after\` or \`ctx.setTimer\` instead. */
declare function setInterval(callback: (...args: any[]) => void, ms?: number, ...args: any[]): number;
declare function clearTimeout(timer: number | undefined): void;
declare function clearInterval(timer: number | undefined): void;
declare class TextEncoder { encode(text?: string): Uint8Array }
declare class TextDecoder { constructor(encoding?: string); decode(bytes?: ArrayBuffer | ArrayBufferView): string }
`;

const HARNESS = 'grader/api/harness.ts';

/**
 * Collects what the compiler reads when it checks a learner's file. These are sources and not declarations, because
 * the diagnosis also searches their text and must find what the CLI finds.
 */
export function collectTypes({ root, workbook, tasks }: SiteSource): WorkbookTypes {
  const options = learnerOptions(root);
  const contracts = tasks.map(({ id }) => `${taskFolder(id)}/contract.ts`);
  const imports = { '#harness': `./${HARNESS}`, '#tasks/*': './tasks/*/contract.ts' };
  return {
    options,
    files: {
      ...harnessFiles(realpathSync(root), options),
      ...Object.fromEntries(
        contracts.map((file) => [`${WORKBOOK_ROOT}/${file}`, readFileSync(join(workbook, file), 'utf8')]),
      ),
      [`${WORKBOOK_ROOT}/package.json`]: JSON.stringify({ type: 'module', imports }),
    },
    globalDeclarations: GLOBAL_DECLARATIONS,
    nodeGlobals: Object.getOwnPropertyNames(globalThis).sort(),
  };
}

/** The options that learners have in their own editors, but without Node.js's types, which take 2 MB. */
function learnerOptions(root: string): ts.CompilerOptions {
  const host = { ...ts.sys, readDirectory: () => [], onUnRecoverableConfigFileDiagnostic: () => undefined };
  const config = ts.getParsedCommandLineOfConfigFile(join(root, 'tasks/tsconfig.json'), { types: [] }, host);
  if (!config) throw new Error(`tasks/tsconfig.json can't be read. Restore it in ${root}, then build the site again.`);
  const { configFilePath: _, ...options } = config.options;
  return options;
}

/** Returns `#harness`, whatever it imports, and the standard library, by their paths in the browser. */
function harnessFiles(root: string, options: ts.CompilerOptions): Readonly<Record<string, string>> {
  const { host } = diskEnvironment();
  const program = ts.createProgram([join(root, HARNESS), ADDITIONS_FILE], options, host);
  return Object.fromEntries(
    program
      .getSourceFiles()
      .map(({ fileName, text }) => [
        fileName.startsWith(LIBRARY) ? fileName : `${WORKBOOK_ROOT}/${archiveKey(root, fileName)}`,
        text,
      ]),
  );
}
