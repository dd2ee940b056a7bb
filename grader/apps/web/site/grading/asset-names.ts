/** The names and formats of the generated files that grading needs. */

export const SUITE_WORKER = 'suite-worker.js';
export const COMPILER_WORKER = 'compiler-worker.js';
export const COMPILER_WASM = 'esbuild.wasm';
export const SHARED_MODULES = 'references.bin';

export interface SharedModules {
  /** The exports of `#harness`. */
  readonly harnessNames: readonly string[];
  /** Compiled reference solutions, by task id. */
  readonly references: Readonly<Record<string, string>>;
}

/** The file that has a task's compiled suites, by suite name. */
export function suitesAsset(taskId: string): string {
  return `suites-${taskId}.json`;
}

/** Compiled modules exist only in memory. They have paths and URLs in this folder. */
export const MODULE_FOLDER = '/compiled';
export const HARNESS_FILE = `${MODULE_FOLDER}/harness.js`;
export const HARNESS_URL = `file://${HARNESS_FILE}`;
/** What a compiled suite imports. */
export const SUITE_API = '#harness/suite';

export function moduleUrl(name: string): string {
  return `file://${MODULE_FOLDER}/${name}`;
}

export function suiteUrl(suite: string): string {
  return moduleUrl(`${suite}.suite.mjs`);
}
