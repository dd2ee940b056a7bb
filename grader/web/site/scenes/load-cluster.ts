import { html } from '../../viewer/elements.ts';
import { assetUrl, fetchPacked } from '../assets.ts';
import { RAFT_ENGINE_ASSET } from './raft-cluster.ts';

const STYLE_SHEET = 'live-cluster.css';

/** Loads what a live cluster needs besides its script, and returns its worker's script. Call it once per page. */
export async function loadCluster(): Promise<string> {
  const [engineScript] = await Promise.all([fetchPacked(RAFT_ENGINE_ASSET), loadStyleSheet()]);
  return engineScript;
}

/** A link in the page's own markup would delay its text. */
function loadStyleSheet(): Promise<unknown> {
  const link = html('link', { rel: 'stylesheet', href: assetUrl(STYLE_SHEET).href });
  document.head.append(link);
  return new Promise((resolve, reject) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', () => reject(new Error(`${STYLE_SHEET} could not be loaded.`)));
  });
}
