import { createContext, Script } from 'node:vm';
import { ts } from 'ts-morph';

// `vm` serves only to interrupt a synchronous call.
const context = createContext();
const script = new Script('analyze()');

/** Parses untrusted source without running it, and analyzes the tree. Returns undefined on a timeout or error. */
export function analyzeSource<T>(
  source: string,
  timeoutMs: number,
  analyze: (file: ts.SourceFile) => T,
): T | undefined {
  try {
    context['analyze'] = (): T => analyze(parse(source));
    return script.runInContext(context, { timeout: timeoutMs }) as T;
  } catch {
    // The parser clears its global state only when it finishes a file.
    parse('');
    return undefined;
  }
}

function parse(source: string): ts.SourceFile {
  return ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest);
}
