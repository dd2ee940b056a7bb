import { relative } from 'node:path';
import type { Session } from '../session.ts';

/** Returns the path relative to the working directory, with forward slashes. */
export function shownPath({ cwd }: Pick<Session, 'cwd'>, path: string): string {
  return relative(cwd, path).replaceAll('\\', '/');
}
