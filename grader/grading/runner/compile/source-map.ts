import { decode } from '@jridgewell/sourcemap-codec';

const INLINE_PREFIX = '//# sourceMappingURL=data:application/json;base64,';

interface CodeWithMap {
  readonly code: string;
  /** JSON text. */
  readonly map: string;
}

/** A position in a source file. Lines are 1-based and columns 0-based, as in acorn. */
export interface SourcePosition {
  readonly source: string;
  readonly line: number;
  readonly column: number;
}

export interface SourceMap {
  readonly sourcesContent: readonly string[];
  /** Returns undefined for generated code that has no source, such as esbuild's helper functions. */
  readonly find: (line: number, column: number) => SourcePosition | undefined;
}

export function parseSourceMap(json: string): SourceMap {
  const {
    mappings = '',
    sources = [],
    sourcesContent = [],
  } = JSON.parse(json) as { mappings?: string; sources?: readonly string[]; sourcesContent?: readonly string[] };
  const lines = decode(mappings);
  return {
    sourcesContent,
    find: (line, column) => {
      const segment = lines[line - 1]?.findLast(([start]) => start <= column);
      if (!segment || segment.length === 1) return undefined;
      return { source: sources[segment[1]] ?? '', line: segment[2] + 1, column: segment[3] };
    },
  };
}

/** Appends the source map to the code as a comment. */
export function inlineSourceMap({ code, map }: CodeWithMap): string {
  const bytes = Array.from(new TextEncoder().encode(map), (byte) => String.fromCharCode(byte));
  return `${code}${INLINE_PREFIX}${btoa(bytes.join(''))}\n`;
}

/** Pairs a compiled module with its inline source map, which is empty if it has none. */
export function withInlineSourceMap(code: string): CodeWithMap {
  const start = code.lastIndexOf(INLINE_PREFIX);
  if (start < 0) return { code, map: '{}' };
  const binary = atob(code.slice(start + INLINE_PREFIX.length, code.indexOf('\n', start)));
  return { code, map: new TextDecoder().decode(Uint8Array.from(binary, (character) => character.charCodeAt(0))) };
}
