import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import { killTree, processTreeOptions } from '../base/system/platform.ts';
import { onFileFinished } from './cleanup.ts';
import { findFirefox } from './find-browser.ts';
import { connectMarionette, type SendCommand } from './marionette.ts';
import { scratchFolder } from './scratch.ts';

const firefox = findFirefox();

/** Firefox otherwise contacts Mozilla's services at every start. */
const PREFERENCES = {
  'network.dns.disabled': true,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'browser.aboutwelcome.enabled': false,
  'termsofuse.bypassNotification': true,
};

const START_TIMEOUT_MS = 120_000;

export const hasFirefox = firefox.isAvailable;

/** Shows a URL in headless Firefox until the test file finishes. Playwright can't control an unpatched Firefox ESR. */
export function openInFirefox(url: string): void {
  startFirefox(url);
}

/** Like `openInFirefox`, but waits for the page, and returns a function that sends WebDriver commands to it. */
export async function controlFirefox(url: string): Promise<SendCommand> {
  // Firefox chooses a free port, and writes it to the profile.
  const portFile = join(startFirefox('--marionette', { 'marionette.port': 0 }), 'MarionetteActivePort');
  const send = await vi.waitFor(() => connectMarionette(Number.parseInt(readFileSync(portFile, 'utf8'))), {
    timeout: START_TIMEOUT_MS,
  });
  await send('WebDriver:NewSession', {});
  await send('WebDriver:Navigate', { url });
  return send;
}

/** Returns the folder of the new profile. */
function startFirefox(argument: string, preferences: Readonly<Record<string, number>> = {}): string {
  const profile = scratchFolder('firefox-');
  const lines = Object.entries({ ...PREFERENCES, ...preferences }).map(
    ([name, value]) => `user_pref("${name}", ${value});\n`,
  );
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  const child = spawn(firefox.executable ?? 'firefox', ['--headless', '--no-remote', '--profile', profile, argument], {
    ...processTreeOptions,
    stdio: 'ignore',
  });
  const closed = once(child, 'close');
  onFileFinished(async () => {
    killTree(child);
    await closed;
  });
  return profile;
}
