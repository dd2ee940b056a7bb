import { ts } from 'ts-morph';
import { withTimeout } from '../system/with-timeout.ts';

/** Parses untrusted source without running it, and analyzes the tree. Returns undefined on a timeout or error. */
export function analyzeSource<T>(
  source: string,
  timeoutMs: number,
  analyze: (file: ts.SourceFile) => T,
): T | undefined {
  try {
    return withTimeout(timeoutMs, () => {
      // An earlier attempt may have been interrupted.
      resetParser();
      return analyze(parse(source));
    });
  } catch {
    resetParser();
    return undefined;
  }
}

/** The parser clears its global state only when it finishes a file. */
function resetParser(): void {
  parse('');
}

function parse(source: string): ts.SourceFile {
  return ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest);
}
