import { readFileSync, writeFileSync } from 'node:fs';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { UnreachedCode } from '../../harness/suite/outcome.ts';
import { freshName } from '../compile/fresh-name.ts';
import { insertProbes } from '../compile/insert-probes.ts';
import { withInlineSourceMap } from '../compile/source-map.ts';

const HITS = '$hits';

/** Instruments a compiled submission, and tracks the statements and lines that none of its instances has run. */
export class LineCoverage {
  /** The URL of the instrumented module. */
  readonly url: string;
  readonly #hitsByInstance: (readonly number[])[] = [];
  #unreached: readonly (UnreachedCode & { readonly probes: readonly number[] })[];
  #reportedCount = -1;

  constructor(url: string) {
    const compiled = withInlineSourceMap(readFileSync(new URL(url), 'utf8'));
    const hits = freshName(HITS, compiled.code);
    const { code, probes } = insertProbes(compiled, 'module', `(id, value) => ((${hits}[id] = 1), value)`);
    this.url = `${url}.covered.mjs`;
    writeFileSync(
      new URL(this.url),
      `const ${hits} = [${probes.map(() => 0).join()}]; export { ${hits} as ${HITS} }; ${code}`,
    );
    const byLine = new Map<number, number[]>();
    for (const [id, { line }] of probes.entries()) byLine.set(line, [...(byLine.get(line) ?? []), id]);
    // Statements count separately, for lines such as `if (isStale) return;`.
    const statements = probes.flatMap(({ kind, line }, id) =>
      kind === 'statement' || kind === 'jump' ? [[line, [id]] as const] : [],
    );
    this.#unreached = [...byLine, ...statements].map(([line, ids], id) => ({ id, line, probes: ids }));
  }

  track(module: LoadedModule): LoadedModule {
    this.#hitsByInstance.push(module[HITS] as readonly number[]);
    return module;
  }

  /** Returns the code that has not run, if that changed since the last call. */
  takeChange(): readonly UnreachedCode[] | undefined {
    const isHit = (probe: number): boolean => this.#hitsByInstance.some((hits) => hits[probe] === 1);
    this.#unreached = this.#unreached.filter(({ probes }) => !probes.some(isHit));
    if (this.#unreached.length === this.#reportedCount) return undefined;
    this.#reportedCount = this.#unreached.length;
    return this.#unreached.map(({ id, line }) => ({ id, line }));
  }
}
