import { gzipSync } from 'node:zlib';
import type { Browser } from 'playwright-core';

/**
 * Returns the gzipped size of what a first visit fetches for the home page's cluster, until it runs. That is every
 * script, style sheet and data file of the page, so it includes the few that the page would need without a cluster.
 */
export async function homeClusterBytes(browser: Browser, siteUrl: string): Promise<number> {
  const profile = await browser.newContext({ serviceWorkers: 'block' });
  try {
    const bodies = new Map<string, Promise<Buffer>>();
    profile.on('response', (response) => {
      if (response.url().startsWith(`${siteUrl}assets/`)) bodies.set(response.url(), response.body());
    });
    const page = await profile.newPage();
    await page.goto(siteUrl);
    await page.getByRole('button', { name: 'Crash the leader' }).waitFor();
    return (await Promise.all(bodies.values())).reduce((sum, body) => sum + gzipSync(body).length, 0);
  } finally {
    await profile.close();
  }
}
