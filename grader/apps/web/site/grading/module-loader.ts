import { basename } from 'node:path';
import type { LoadedModule } from '../../../../harness/protocol/node-factory.ts';
import {
  parseSourceMap,
  withInlineSourceMap,
  type SourceMap,
  type SourcePosition,
} from '../../../../grading/runner/compile/source-map.ts';
import { blobUrlOf } from '../../play/script-url.ts';

/** The global through which generated modules reach objects of this bundle. */
const PROVIDED_KEY = 'the-consensus: provided modules';
const BLOB_POSITION = /(blob:\S+?):(\d+):(\d+)/g;
/** A stack frame as Firefox and Safari print it. */
const NON_V8_FRAME = /^(?:async\*)?([^@\s]*)@(blob:.*)$/gm;

/** Imports modules from memory, through blob URLs. */
export class ModuleLoader {
  readonly #texts = new Map<string, string>();
  readonly #imported = new Map<string, Promise<LoadedModule>>();
  readonly #provided: object[] = [];
  /** Returns the source map of a module, by blob URL. */
  readonly #sourceMaps = new Map<string, () => SourceMap>();

  constructor() {
    Reflect.set(globalThis, PROVIDED_KEY, this.#provided);
  }

  has(url: string): boolean {
    return this.#texts.has(url);
  }

  write(url: string, code: string): void {
    this.#texts.set(url, code);
  }

  /** Ignores the query, which only distinguishes a module's instances. */
  read(url: string): string {
    const text = this.#texts.get(url.replace(/\?.*/, ''));
    if (text === undefined) throw new Error(`The module ${url} was not compiled.`);
    return text;
  }

  /** Returns the URL of a new module that exports the object's properties. */
  provide(exports: object): string {
    const index = this.#provided.push(exports) - 1;
    const names = Object.keys(exports).join(', ');
    return blobUrlOf(`export const { ${names} } = globalThis[${JSON.stringify(PROVIDED_KEY)}][${index}];`);
  }

  /** Evaluates a module once for each distinct URL. Its import of `specifier` resolves to the URL from `resolve`. */
  import(url: string, specifier: string, resolve: () => string): Promise<LoadedModule> {
    return this.#imported.getOrInsertComputed(url, () => this.#evaluate(url, specifier, resolve));
  }

  async #evaluate(url: string, specifier: string, resolve: () => string): Promise<LoadedModule> {
    const text = this.read(url);
    const blobUrl = blobUrlOf(text.replaceAll(JSON.stringify(specifier), JSON.stringify(resolve())));
    let sourceMap: SourceMap | undefined;
    this.#sourceMaps.set(blobUrl, () => (sourceMap ??= parseSourceMap(withInlineSourceMap(text).map)));
    return (await import(blobUrl)) as LoadedModule;
  }

  /** Rewrites a stack trace in V8's format, with positions in the source files. */
  translateStack(stack: string): string {
    return stack
      .replace(NON_V8_FRAME, (_, name: string, position: string) => `    at ${name || '<anonymous>'} (${position})`)
      .replace(BLOB_POSITION, (position, blobUrl: string, line: string, column: string) => {
        const found = this.#sourcePosition(blobUrl, line, column);
        return found ? `${decodeURI(found.source)}:${found.line}:${found.column + 1}` : position;
      });
  }

  /** Rewrites the positions of any stack trace in a text for the learner, such as an `error.stack` that was printed. */
  withReadablePositions(text: string): string {
    return text.replace(BLOB_POSITION, (_, blobUrl: string, line: string, column: string) => {
      const found = this.#sourcePosition(blobUrl, line, column);
      return found ? `${basename(decodeURI(found.source))}:${found.line}:${found.column + 1}` : 'the grader';
    });
  }

  /** Returns the innermost position of a stack trace that lies in a learner's file. Only those have source maps. */
  findLearnerPosition(stack: string): SourcePosition | undefined {
    return stack
      .matchAll(BLOB_POSITION)
      .map(([, blobUrl = '', line = '', column = '']) => this.#sourcePosition(blobUrl, line, column))
      .find((position) => position !== undefined);
  }

  #sourcePosition(blobUrl: string, line: string, column: string): SourcePosition | undefined {
    return this.#sourceMaps
      .get(blobUrl)?.()
      .find(Number(line), Number(column) - 1);
  }
}
