import { readFileSync, writeFileSync } from 'node:fs';
import { SET_PATH_HOOKS, type PathHooks } from '../../../explain/recorder/statements.ts';
import type { LoadedModule } from '../../../harness/protocol/node-factory.ts';
import type { UnreachedCode } from '../../../harness/suite/outcome.ts';
import { insertPathHooks } from '../compile/insert-path-hooks.ts';
import { withInlineSourceMap } from '../compile/source-map.ts';

/** Instruments a compiled submission, and tracks the statements that none of its instances has run. */
export class LineCoverage {
  /** The URL of the instrumented module. */
  readonly url: string;
  readonly #hasRun: boolean[];
  #unreached: readonly UnreachedCode[];
  #reportedCount = -1;

  readonly #hooks: PathHooks<undefined> = {
    enter: () => undefined,
    begin: (_, statement) => void (this.#hasRun[statement] = true),
    value: (_, value) => value,
    wait: (_, value) => value,
    end: (_, value) => value,
  };

  constructor(url: string) {
    const { code, statements } = insertPathHooks(withInlineSourceMap(readFileSync(new URL(url), 'utf8')), 'module');
    this.url = `${url}.covered.mjs`;
    writeFileSync(new URL(this.url), code);
    this.#hasRun = statements.map(() => false);
    this.#unreached = statements.flatMap(({ kind, line }, id) =>
      kind === 'entry' || kind === 'end' || kind === 'item' ? [] : { id, line },
    );
  }

  track(module: LoadedModule): LoadedModule {
    const ranAtLoad = (module[SET_PATH_HOOKS] as (hooks: unknown) => unknown)(this.#hooks);
    Object.assign(this.#hasRun, ranAtLoad);
    return module;
  }

  /** Returns the code that has not run, if that changed since the last call. */
  takeChange(): readonly UnreachedCode[] | undefined {
    this.#unreached = this.#unreached.filter(({ id }) => !this.#hasRun[id]);
    if (this.#unreached.length === this.#reportedCount) return undefined;
    this.#reportedCount = this.#unreached.length;
    return this.#unreached;
  }
}
