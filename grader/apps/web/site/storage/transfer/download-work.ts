import { html, htmlButton } from '../../../viewer/elements.ts';
import type { Workspace } from '../workspace-types.ts';
// Not loaded lazily, because the download must work when the site can't be reached any more.
import { writeDownload } from './write-download.ts';

const URL_LIFETIME_MS = 60_000;

export function createDownloadButton(workspace: Workspace): HTMLButtonElement {
  return htmlButton('Download your work', () => void downloadWork(workspace), { class: 'storage-button is-primary' });
}

async function downloadWork(workspace: Workspace): Promise<void> {
  const url = URL.createObjectURL(new Blob([writeDownload(await workspace.exportWork())], { type: 'application/zip' }));
  // Canadian English writes the local date as 2025-01-31.
  html('a', { href: url, download: `the-consensus-${new Date().toLocaleDateString('en-CA')}.zip` }).click();
  setTimeout(() => URL.revokeObjectURL(url), URL_LIFETIME_MS);
}
