import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { killTree, processTreeOptions } from '../support/platform.ts';
import { onFileFinished } from './cleanup.ts';
import { findBrowser } from './find-browser.ts';
import { scratchFolder } from './scratch.ts';

const firefox = findBrowser('Firefox', ['firefox-esr', 'firefox']);

/** Firefox otherwise contacts Mozilla's services at every start. */
const PREFERENCES = {
  'network.dns.disabled': true,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'browser.aboutwelcome.enabled': false,
  'termsofuse.bypassNotification': true,
};

export const hasFirefox = firefox.isAvailable;

/** Shows a URL in headless Firefox until the test file finishes. Playwright can't control an unpatched Firefox ESR. */
export function openInFirefox(url: string): void {
  const profile = scratchFolder('firefox-');
  const lines = Object.entries(PREFERENCES).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  const child = spawn(firefox.executable ?? 'firefox', ['--headless', '--no-remote', '--profile', profile, url], {
    ...processTreeOptions,
    stdio: 'ignore',
  });
  const closed = once(child, 'close');
  onFileFinished(async () => {
    killTree(child);
    await closed;
  });
}
