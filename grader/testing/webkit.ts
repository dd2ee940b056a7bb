import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { processTreeOptions, signalGroup } from '../base/system/platform.ts';
import { onFileFinished } from './cleanup.ts';
import { findWebKit } from './find-browser.ts';
import { scratchFolder } from './scratch.ts';

const webKit = findWebKit();

export const hasWebKit = webKit.isAvailable;

/** Shows a URL in WebKitGTK until the test file finishes. It has no headless mode, so it gets a virtual display. */
export function openInWebKit(url: string): void {
  const home = scratchFolder('webkit-');
  const child = spawn('xvfb-run', ['--auto-servernum', webKit.executable ?? 'MiniBrowser', url], {
    ...processTreeOptions,
    stdio: 'ignore',
    env: { PATH: process.env['PATH'], HOME: home, TMPDIR: home },
  });
  const closed = once(child, 'close');
  onFileFinished(async () => {
    // After SIGKILL, the display's lock file would stay behind.
    signalGroup(child.pid, 'SIGTERM');
    await closed;
  });
}
