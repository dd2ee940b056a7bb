import { createHash } from 'node:crypto';

// `apps/web/site/offline/is-intact.ts` checks a download against its fingerprint.

export function fingerprintOf(contents: string | Uint8Array): string {
  return createHash('sha256').update(contents).digest('hex').slice(0, 16);
}

/** Adds a page's fingerprint to its end. It is an attribute, because hosts strip comments. */
export function withFingerprint(page: string): string {
  const end = page.lastIndexOf('</body>');
  return `${page.slice(0, end)}<span hidden data-fingerprint="${fingerprintOf(page)}"></span>\n${page.slice(end)}`;
}
