import { html } from '../viewer/elements.ts';
import { assetUrl, describeLoadFailure } from './assets.ts';

const loaded = new Set<string>();

/** Adds an asset to the page's style sheets. A link in the page's own markup would delay its text. */
export async function loadStyleSheet(asset: string): Promise<void> {
  if (loaded.has(asset)) return;
  const link = html('link', { rel: 'stylesheet', href: assetUrl(asset).href });
  await new Promise((resolve, reject) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', () => reject(new Error(describeLoadFailure(asset, ''))));
    document.head.append(link);
  });
  loaded.add(asset);
}
