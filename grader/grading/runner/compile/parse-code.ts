import { parse, type Program } from 'acorn';

/** Parses the compiler's output. Returns null if the code nests so deeply that the parser's stack overflows. */
export function parseCode(code: string, sourceType: 'module' | 'script'): Program | null {
  try {
    return parse(code, { ecmaVersion: 'latest', sourceType, locations: true });
  } catch {
    return null;
  }
}
