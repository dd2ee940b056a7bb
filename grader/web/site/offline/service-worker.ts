import type { Deployment, OfflineStatus } from './deployment.ts';

/** Defined by `site/build-site.ts`. Browsers install the worker again whenever it changes. */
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

const { scope } = self.registration;
const { version, assetFolder, paths } = DEPLOYMENT;
const urls = new Set(paths.map((path) => new URL(path, scope).href));
/** Caches belong to the whole host. Each name starts with the address of its assets, and so with the site's. */
const cacheName = `${scope}${assetFolder} ${version}`;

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
  if (urls.has(url) || isAsset(url)) event.respondWith(findCached(url).then((cached) => cached ?? fetch(request)));
  else if (urls.has(`${url}/`)) event.respondWith(Response.redirect(`${url}/${search}`));
});

function isAsset(url: string): boolean {
  return url.startsWith(`${scope}assets/`);
}

/** An asset never changes, so it may come from any cache. That keeps the open tabs of earlier deployments working. */
function findCached(url: string): Promise<Response | undefined> {
  return caches.match(url, { ignoreVary: true, ...(!isAsset(url) && { cacheName }) }).catch(() => undefined);
}

/** Downloads the files that the cache lacks, so an interrupted installation resumes. */
async function fillCache(): Promise<void> {
  const cache = await caches.open(cacheName);
  const present = new Set((await cache.keys()).map(({ url }) => url));
  const missing = [...urls].filter((url) => !present.has(url));
  const work = async (): Promise<void> => {
    for (let url = missing.pop(); url !== undefined; url = missing.pop())
      await cache.put(url, (await findCached(url)) ?? (await download(url)));
  };
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, work));
}

async function download(url: string): Promise<Response> {
  const response = await fetch(url, { cache: isAsset(url) ? 'default' : 'no-cache', priority: 'low' });
  if (!response.ok) throw new Error(`${url} could not be downloaded.`);
  if (url.endsWith('/') && !(await response.clone().text()).includes(assetFolder))
    throw new Error(`${url} belongs to another deployment.`);
  // Browsers refuse to show a cached page that was redirected. A copy doesn't record the redirection.
  return new Response(await response.blob(), { headers: response.headers });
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
  const unused = names.filter((name) => isAsset(name) && name !== cacheName && !inUse.includes(name.split(' ')[0]));
  await Promise.all(unused.map((name) => caches.delete(name)));
}
