import { assetUrl, siteUrl } from '../assets.ts';
import { SERVICE_WORKER, type OfflineStatus, type SavingProgress } from './deployment.ts';
import { createStatusLine } from './status-line.ts';

/** Saves the site for offline use once the page has loaded. Reports its progress, and any new deployment, in `element`. */
export function keepOffline(element: HTMLElement): void {
  // Browsers offer service workers only with HTTPS or on loopback, and some not in private windows.
  if (!('serviceWorker' in navigator)) return;
  const status = createStatusLine(element);
  addEventListener('pageshow', holdAssets);
  addEventListener('pageshow', () => followProgress(status.showProgress));
  const { serviceWorker } = navigator;
  const script = siteUrl(SERVICE_WORKER).href;
  // A site in a parent folder controls this page until its own worker is installed.
  const ownController = (): ServiceWorker | null =>
    serviceWorker.controller?.scriptURL === script ? serviceWorker.controller : null;
  let firstController = ownController();
  const isOutdated = (): boolean => firstController !== ownController();

  serviceWorker.addEventListener('controllerchange', () => {
    firstController ??= ownController();
    if (isOutdated()) status.showUpdate();
    else firstController?.postMessage(null);
  });
  serviceWorker.addEventListener('message', ({ data }: MessageEvent<OfflineStatus>) => {
    if (!isOutdated()) status.showOutcome(data.isComplete);
  });

  // Without a connection or with blocked storage, these requests fail, and the page works as before.
  const register = async (): Promise<ServiceWorkerRegistration | null> => {
    if (!isOutdated()) firstController?.postMessage(null);
    const registration = await serviceWorker.register(script).catch(() => null);
    // The first download may take long. A browser can also end the worker before it reports a failure.
    const first = registration?.active ? null : registration?.installing;
    if (first) status.showStart();
    first?.addEventListener('statechange', () => first.state === 'redundant' && status.showProgress(null));
    return registration;
  };
  // Registering again also repeats an installation that failed.
  const refresh = async (): Promise<void> => {
    if (!document.hidden) await (await register())?.update().catch(() => {});
  };
  addEventListener('load', () => void register());
  addEventListener('online', () => void refresh());
  document.addEventListener('visibilitychange', () => void refresh());
}

/** Listens until the page is hidden, because a message would evict it from the back-forward cache. */
function followProgress(listener: (progress: SavingProgress) => void): void {
  const channel = new BroadcastChannel(assetUrl('./').href);
  channel.addEventListener('message', ({ data }: MessageEvent<SavingProgress>) => listener(data));
  addEventListener('pagehide', () => channel.close(), { once: true });
}

/**
 * The service worker keeps this page's assets while the lock is held. A page that kept it when hidden could not be
 * restored by the Back button.
 */
function holdAssets(): void {
  const hidden = new Promise((release) => addEventListener('pagehide', release, { once: true }));
  navigator.locks.request(assetUrl('./').href, { mode: 'shared' }, () => hidden).catch(() => {});
}
