import { ts } from 'ts-morph';
import { withTimeout } from './with-timeout.ts';

/** Parses untrusted source without running it, and analyzes the tree. Returns undefined on a timeout or error. */
export function analyzeSource<T>(
  source: string,
  timeoutMs: number,
  analyze: (file: ts.SourceFile) => T,
): T | undefined {
  try {
    return withTimeout(timeoutMs, () => analyze(parse(source)));
  } catch {
    // The parser clears its global state only when it finishes a file.
    parse('');
    return undefined;
  }
}

function parse(source: string): ts.SourceFile {
  return ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest);
}
