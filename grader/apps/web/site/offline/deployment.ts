/** What the service worker knows about the site that it belongs to. */
export interface Deployment {
  /** A hash of all files. */
  readonly version: string;
  /** Such as `assets/0123456789ab/`. */
  readonly assetFolder: string;
  /** The fingerprints of all files, by their address relative to the site. A page's address is its folder. */
  readonly fingerprints: Readonly<Record<string, string>>;
}

/** It is in the site's root, because a service worker controls only the pages below its own folder. */
export const SERVICE_WORKER = 'service-worker.js';

/** The service worker's answer to any message. */
export interface OfflineStatus {
  readonly isComplete: boolean;
}

/**
 * What the service worker broadcasts while it downloads the site: the percentage of files that are saved, or null once
 * it has given up. The channel is named by the address of the assets, so pages of another deployment hear nothing.
 */
export type SavingProgress = number | null;

/**
 * Whether a response is the file at `url`. A file's fingerprint is the start of its SHA-256. Hosts minify pages and add
 * scripts to them, so a page only has to contain its fingerprint, which is at its end.
 */
export async function isIntact(url: string, response: Response, fingerprint: string): Promise<boolean> {
  if (!response.ok) return false;
  if (url.endsWith('/')) return (await response.clone().text()).includes(fingerprint);
  const digest = await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer());
  const hex = Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, '0')).join('');
  return hex.startsWith(fingerprint);
}
