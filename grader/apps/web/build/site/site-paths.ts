import { posix } from 'node:path';

// A page's path is its folder relative to the site's root, with a trailing slash. The home page's path is empty.

/** Static hosts show this file for a missing address. Without it, some answer with the home page and status 200. */
export const NOT_FOUND_PAGE = '404.html';

/** Returns the relative link from a page to another page or a file. */
export function linkBetween(page: string, target: string): string {
  const link = posix.relative(`/${page}`, `/${target}`) || '.';
  return target === '' || target.endsWith('/') ? `${link}/` : link;
}

export function pageFile(page: string): string {
  return `${page}index.html`;
}
