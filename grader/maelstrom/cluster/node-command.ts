import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { NodeCommand } from './node-process.ts';

/**
 * Splits a command line at unquoted whitespace. Returns null if a quote is unmatched. File names are resolved against
 * `cwd`, because each node runs in its own folder.
 */
export function parseNodeCommand(text: string, cwd: string): NodeCommand | null {
  if (!/^(?:[^'"]|'[^']*'|"[^"]*")*$/.test(text)) return null;
  const words = [...text.matchAll(/(?:[^\s'"]|'[^']*'|"[^"]*")+/g)].map(([word]) =>
    word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'),
  );
  const [program = '', ...args] = words;
  return {
    // A bare name is looked up on PATH.
    program: program.includes('/') ? resolve(cwd, program) : program,
    args: args.map((word) => (isFile(resolve(cwd, word)) ? resolve(cwd, word) : word)),
  };
}

/** Excludes folders, so that `.` still means the node's own folder. */
function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}
