import { SourceMap } from 'node:module';
import type { SourceLocation } from '../../harness/cluster/code-error.ts';
import type { Script } from './protocol.ts';
import type { LocationMapper } from './read-responses.ts';

/** The number of wrapper lines that precede a script when it is evaluated. */
const WRAPPER_LINES = 1;

/**
 * Returns a function that maps locations in compiled scripts to the learner's sources. `scripts` is keyed by the names
 * in stack traces.
 */
export function createLocationMapper(scripts: ReadonlyMap<string, Script>): LocationMapper {
  const maps = new Map<string, SourceMap>();
  return ({ file, line, column }: SourceLocation) => {
    const script = scripts.get(file);
    if (!script || line <= WRAPPER_LINES || column < 1) return undefined;
    let map = maps.get(file);
    if (!map)
      maps.set(file, (map = new SourceMap(JSON.parse(script.map) as ConstructorParameters<typeof SourceMap>[0])));
    const entry = map.findEntry(line - WRAPPER_LINES - 1, column - 1);
    if (!('originalLine' in entry)) return undefined;
    return { file: script.file, line: entry.originalLine + 1, column: entry.originalColumn + 1 };
  };
}
