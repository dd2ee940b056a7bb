import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';

export interface LinkCheck {
  /** The HTML files that were reached. */
  readonly pages: readonly string[];
  /** Links to a missing file or anchor, or to Markdown that is not rendered. */
  readonly problems: readonly string[];
}

/** Follows every link, image and style sheet of a page on disk, and of the pages that it leads to. */
export function checkLinks(start: string): LinkCheck {
  const markups = new Map([[start, markupOf(start)]]);
  const problems: string[] = [];
  for (const [page, markup] of markups) {
    for (const [, address = ''] of markup.matchAll(/<(?:a|img|link)\b[^>]*? (?:href|src)="([^"]*)"/g)) {
      const url = new URL(address, pathToFileURL(page));
      if (url.protocol !== 'file:') continue;
      const file = fileURLToPath(url);
      if (!existsSync(file) || file.endsWith('.md')) problems.push(`${page}: ${address}`);
      // A play page reads its fragment in a script.
      else if (file.endsWith('.html') && !/[\\/]play[\\/]/.test(file)) {
        if (!markups.has(file)) markups.set(file, markupOf(file));
        const id = decodeURIComponent(url.hash.slice(1));
        if (id !== '' && !markups.get(file)?.includes(` id="${id}"`)) problems.push(`${page}: ${address}`);
      }
    }
  }
  return { pages: [...markups.keys()], problems };
}

function markupOf(page: string): string {
  return readFileSync(page, 'utf8').replaceAll(/<script\b[^]*?<\/script>/g, '');
}
