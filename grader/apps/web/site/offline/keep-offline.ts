import { htmlButton } from '../../viewer/elements.ts';
import { assetUrl, siteUrl } from '../assets.ts';
import { SERVICE_WORKER, type OfflineStatus } from './deployment.ts';

/** Saves the site for offline use once the page has loaded. Reports that, and any new deployment, in `status`. */
export function keepOffline(status: HTMLElement): void {
  // Browsers offer service workers only with HTTPS or on loopback, and some not in private windows.
  if (!('serviceWorker' in navigator)) return;
  addEventListener('pageshow', holdAssets);
  const { serviceWorker } = navigator;
  const script = siteUrl(SERVICE_WORKER).href;
  // A site in a parent folder controls this page until its own worker is installed.
  const ownController = (): ServiceWorker | null =>
    serviceWorker.controller?.scriptURL === script ? serviceWorker.controller : null;
  let firstController = ownController();
  const isOutdated = (): boolean => firstController !== ownController();

  serviceWorker.addEventListener('controllerchange', () => {
    firstController ??= ownController();
    if (isOutdated())
      status.replaceChildren(
        'The site was updated. ',
        htmlButton('Reload', () => location.reload()),
      );
    else firstController?.postMessage(null);
  });
  serviceWorker.addEventListener('message', ({ data }: MessageEvent<OfflineStatus>) => {
    if (!isOutdated()) status.textContent = data.isComplete ? 'Available offline' : '';
  });

  // Without a connection or with blocked storage, these requests fail, and the page works as before.
  const register = (): Promise<ServiceWorkerRegistration | null> => {
    if (!isOutdated()) firstController?.postMessage(null);
    return serviceWorker.register(script).catch(() => null);
  };
  // Registering again also repeats an installation that failed.
  const refresh = async (): Promise<void> => {
    if (!document.hidden) await (await register())?.update().catch(() => {});
  };
  addEventListener('load', () => void register());
  addEventListener('online', () => void refresh());
  document.addEventListener('visibilitychange', () => void refresh());
}

/**
 * The service worker keeps this page's assets while the lock is held. A page that kept it when hidden could not be
 * restored by the Back button.
 */
function holdAssets(): void {
  const hidden = new Promise((release) => addEventListener('pagehide', release, { once: true }));
  navigator.locks.request(assetUrl('./').href, { mode: 'shared' }, () => hidden).catch(() => {});
}
