import { fetchPacked } from '../assets.ts';
import { loadStyleSheet } from '../load-style-sheet.ts';
import { RAFT_ENGINE_ASSET } from './raft-cluster.ts';

const STYLE_SHEET = 'live-cluster.css';

/** Loads what a live cluster needs besides its script, and returns its worker's script. Call it once per page. */
export async function loadCluster(): Promise<string> {
  const [engineScript] = await Promise.all([fetchPacked(RAFT_ENGINE_ASSET), loadStyleSheet(STYLE_SHEET)]);
  return engineScript;
}
