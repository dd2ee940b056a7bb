import { existsSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { NodeCommand } from './node-process.ts';

/** Splits a line at unquoted whitespace. Returns null if a quote is unmatched. */
function splitWords(text: string): readonly string[] | null {
  if (!/^(?:[^'"]|'[^']*'|"[^"]*")*$/.test(text)) return null;
  return [...text.matchAll(/(?:[^\s'"]|'[^']*'|"[^"]*")+/g)].map(([word]) =>
    word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'),
  );
}

/** Returns null if a quote is unmatched. File names are resolved against `cwd`, because each node has its own folder. */
export function parseNodeCommand(text: string, cwd: string): NodeCommand | null {
  const words = splitWords(text);
  if (!words) return null;
  const [program = '', ...args] = words;
  return {
    // A bare name is looked up on PATH.
    program: basename(program) === program ? program : resolve(cwd, program),
    args: args.map((word) => (isFile(resolve(cwd, word)) ? resolve(cwd, word) : word)),
  };
}

/** Excludes folders, so that `.` still means the node's own folder. */
function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
