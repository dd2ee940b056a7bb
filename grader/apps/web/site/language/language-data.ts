import type { ts } from 'ts-morph';

export const LANGUAGE_WORKER = 'language-worker.js';
export const TYPES_ASSET = 'types.json';

export function mistakesAsset(taskId: string): string {
  return `mistakes-${taskId}.js`;
}

/** The contents of the asset `types.json`. */
export interface WorkbookTypes {
  /** The editor's options. The diagnosis has its own. */
  readonly options: ts.CompilerOptions;
  /** The standard library, `#harness` and the contracts, by absolute path. */
  readonly files: Readonly<Record<string, string>>;
  /** Declares `console` and the like for the editor. */
  readonly globalDeclarations: string;
  /** The globals of the Node.js that built the site. A worker has others, such as `name` and `location`. */
  readonly nodeGlobals: readonly string[];
}

/** A learner's file. */
export interface SourceText {
  /** Absolute, as in `Task.submission`. */
  readonly path: string;
  readonly source: string;
}
