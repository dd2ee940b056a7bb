import { relative } from 'node:path';
import type { CommandContext } from '../command-context.ts';

/** Returns the path relative to the working directory, with forward slashes. */
export function shownPath({ cwd }: Pick<CommandContext, 'cwd'>, path: string): string {
  return relative(cwd, path).replaceAll('\\', '/');
}
