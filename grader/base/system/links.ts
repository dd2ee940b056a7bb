import { dirname, isAbsolute, posix, relative, sep } from 'node:path';
import { unescape } from 'node:querystring';
import { pathToFileURL } from 'node:url';

export interface LinkTarget {
  /** Relative to the workbook, with forward slashes. */
  readonly path: string;
  /** Includes the `#`, or is empty. */
  readonly fragment: string;
}

/** Resolves an address without a scheme that occurs in `file`. As on GitHub, a leading slash means the workbook. */
export function parseLink(address: string, file: string): LinkTarget {
  const [, encoded = '', fragment = ''] = /^([^?#]*)[^#]*(.*)$/s.exec(address) ?? [];
  const linked = unescape(encoded);
  const folder = linked.startsWith('/') ? '.' : posix.dirname(file);
  return { path: linked === '' ? file : posix.join(folder, linked).replace(/\/$/, ''), fragment };
}

/** Returns the address by which a page on disk reaches another file. */
export function linkFrom(page: string, file: string): string {
  const path = relative(dirname(page), file);
  // On Windows, no relative path leads to another drive.
  return isAbsolute(path) ? pathToFileURL(path).href : path.split(sep).map(encodeURIComponent).join('/') || '.';
}
