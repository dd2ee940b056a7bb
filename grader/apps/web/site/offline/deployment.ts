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
