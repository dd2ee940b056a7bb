import { isIntact, type Deployment, type OfflineStatus, type SavingProgress } from './deployment.ts';

// The assets' folder is named by a hash of their contents, so an open page keeps working after a deployment. An update
// copies each unchanged asset from the previous cache.

/*
 * Each open page holds a Web Lock with the name of its assets' folder, and an old cache is kept while its lock is held.
 * A file is cached only if its hash is right. Hosts rewrite HTML, so a page ends with its own hash, and counts as
 * intact if it still contains that hash.
 */

/** Defined by `apps/web/build/site/build-site.ts`. Browsers install the worker again whenever it changes. */
declare const DEPLOYMENT: Deployment;

// TypeScript can't load the types of service workers together with those of pages.
interface WorkerEvent extends Event {
  readonly request: Request;
  readonly source: { readonly postMessage: (status: OfflineStatus) => void };
  readonly waitUntil: (work: Promise<unknown>) => void;
  readonly respondWith: (response: Response | Promise<Response>) => void;
}
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { readonly claim: () => Promise<void> };
  readonly skipWaiting: () => Promise<void>;
  readonly addEventListener: (type: string, listener: (event: WorkerEvent) => void) => void;
};

const PARALLEL_DOWNLOADS = 4;
/** Marks a cached response that matched its fingerprint. Earlier releases cached whatever the host sent. */
const VERIFIED_HEADER = 'x-verified-fingerprint';

const { scope } = self.registration;
const { version, assetFolder, fingerprints } = DEPLOYMENT;
/** Fingerprints by URL. */
const files = new Map(
  Object.entries(fingerprints).map(([path, fingerprint]) => [new URL(path, scope).href, fingerprint]),
);
/** Caches belong to the whole host. Each name starts with the address of its assets, and so with the site's. */
const cacheName = `${scope}${assetFolder} ${version}`;
const progressChannel = new BroadcastChannel(scope + assetFolder);

self.addEventListener('install', (event) => event.waitUntil(fillCache().then(() => self.skipWaiting())));
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
self.addEventListener('message', (event) =>
  event.waitUntil(maintainCaches().then((status) => event.source.postMessage(status))),
);
self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  const { origin, pathname, search } = new URL(request.url);
  const url = origin + pathname.replace(/\/index\.html$/, '/');
  const orFetch = (cached: Response | undefined): Response | Promise<Response> => cached ?? fetch(request);
  if (files.has(url)) event.respondWith(findVerified(url).then(orFetch));
  // This keeps the open tabs of earlier deployments working.
  else if (isAsset(url)) event.respondWith(findCached(url).then(orFetch));
  else if (files.has(`${url}/`)) event.respondWith(Response.redirect(`${url}/${search}`));
});

function isAsset(url: string): boolean {
  return url.startsWith(`${scope}assets/`);
}

/** Returns a file of this deployment, if it was verified. */
async function findVerified(url: string): Promise<Response | undefined> {
  const cached = await findCached(url, { cacheName });
  return cached?.headers.has(VERIFIED_HEADER) ? cached : undefined;
}

function findCached(url: string, options: MultiCacheQueryOptions = {}): Promise<Response | undefined> {
  return caches.match(url, { ignoreVary: true, ...options }).catch(() => undefined);
}

/** Stores the files that the cache lacks, so an interrupted installation resumes. Rejects if one is unavailable. */
async function fillCache(): Promise<void> {
  try {
    await storeMissingFiles(await caches.open(cacheName));
  } catch (error) {
    reportProgress(null);
    throw error;
  }
}

async function storeMissingFiles(cache: Cache): Promise<void> {
  const queue = [...files];
  let savedCount = 0;
  const work = async (): Promise<void> => {
    for (let file = queue.pop(); file !== undefined; file = queue.pop()) {
      const [url, fingerprint] = file;
      const isMissing = !(await findVerified(url));
      if (isMissing) await cache.put(url, await obtain(url, fingerprint));
      savedCount += 1;
      if (isMissing) reportProgress(Math.floor((100 * savedCount) / files.size));
    }
  };
  const workers = Array.from({ length: PARALLEL_DOWNLOADS }, work);
  // No progress may be reported after a failure.
  await Promise.allSettled(workers);
  await Promise.all(workers);
}

function reportProgress(progress: SavingProgress): void {
  progressChannel.postMessage(progress);
}

/** Returns the first intact copy of a file. Any cache may have kept a wrong answer, also the browser's own. */
async function obtain(url: string, fingerprint: string): Promise<Response> {
  const download = (cache: RequestCache) => (): Promise<Response> => fetch(url, { cache, priority: 'low' });
  const sources = isAsset(url) ? [...(await cachedCopiesOf(url)), download('default')] : [download('no-cache')];
  for (const source of [...sources, download('reload')]) {
    const response = await source();
    if (!response || !(await isIntact(url, response, fingerprint))) continue;
    // Browsers refuse to show a cached page that was redirected. A copy doesn't record the redirection.
    const copy = new Response(await response.blob(), { headers: response.headers });
    copy.headers.set(VERIFIED_HEADER, fingerprint);
    return copy;
  }
  throw new Error(`The host did not send this deployment's ${url}.`);
}

/** Looks for an asset under each cached deployment's folder. Most of the bytes are compilers, which rarely change. */
async function cachedCopiesOf(url: string): Promise<readonly (() => Promise<Response | undefined>)[]> {
  const path = url.slice(scope.length + assetFolder.length);
  const names = (await caches.keys()).filter(isAsset);
  return names.map((name) => () => findCached(assetsUrlOf(name) + path, { cacheName: name }));
}

function assetsUrlOf(nameOfCache: string): string {
  return nameOfCache.split(' ')[0] ?? '';
}

/** Restores files that were evicted, and removes the caches that are no longer needed. */
async function maintainCaches(): Promise<OfflineStatus> {
  try {
    await fillCache();
  } catch {
    return { isComplete: false };
  }
  await removeUnusedCaches();
  return { isComplete: true };
}

/** Each open page holds a lock that is named after the address of its assets. */
async function removeUnusedCaches(): Promise<void> {
  const [names, { held = [] }] = await Promise.all([caches.keys(), navigator.locks.query()]);
  // The next deployment may be filling its cache.
  if (self.registration.installing ?? self.registration.waiting) return;
  const inUse = held.map(({ name }) => name).filter((name) => name !== scope + assetFolder);
  const unused = names.filter((name) => isAsset(name) && name !== cacheName && !inUse.includes(assetsUrlOf(name)));
  await Promise.all(unused.map((name) => caches.delete(name)));
}
