import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { chromium, type Browser, type Page } from 'playwright-core';
import { serveSite } from '../../web/build/site/serve-site.ts';
import { findChromium } from '../../testing/find-browser.ts';
import { homeClusterBytes } from './home-cluster-bytes.ts';
import { gradeCommand, measureCommand, solvedWorkbook } from './measure-command.ts';

/* Runs five Raft servers in Chromium, and measures frames, memory and size. Run `npm run proof -- speed cluster`. */

const MINUTES = 10;
const FRAME_AIM_MS = 20;
const VIEWPORT = { width: 1280, height: 720 };

interface Minute {
  readonly frameTimes: readonly number[];
  /** The time that the page's thread was busy. */
  readonly busyMs: number;
}

/** Records the time between the frames of one minute. */
async function measureMinute(page: Page): Promise<Minute> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const busyMs = async (): Promise<number> =>
    1000 *
    ((await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN);
  const busyBefore = await busyMs();
  const frameTimes = await page.evaluate<number[]>(`new Promise((resolve) => {
    const times = [];
    requestAnimationFrame(function onFrame(now) {
      times.push(now);
      if (now - times[0] < 60000) requestAnimationFrame(onFrame);
      else resolve(times.slice(1).map((time, i) => time - times[i]));
    });
  })`);
  const minute = { frameTimes, busyMs: (await busyMs()) - busyBefore };
  await session.detach();
  return minute;
}

/** Returns the live JavaScript heaps of the page and its worker, in megabytes. */
async function heapMegabytes(browser: Browser): Promise<number> {
  const root = await browser.newBrowserCDPSession();
  const { targetInfos } = await root.send('Target.getTargets');
  let [bytes, lastId] = [0, 0];
  for (const { targetId } of targetInfos.filter(({ type }) => type === 'page' || type === 'worker')) {
    const { sessionId } = await root.send('Target.attachToTarget', { targetId });
    const call = async (method: string): Promise<{ readonly usedSize: number }> => {
      const id = ++lastId;
      // The target's events arrive on the same channel as its replies.
      const reply = new Promise<{ readonly usedSize: number }>((resolve) =>
        root.on('Target.receivedMessageFromTarget', ({ message }) => {
          const parsed = JSON.parse(message) as { id?: number; result: { usedSize: number } };
          if (parsed.id === id) resolve(parsed.result);
        }),
      );
      await root.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method }) });
      return reply;
    };
    await call('HeapProfiler.collectGarbage');
    bytes += (await call('Runtime.getHeapUsage')).usedSize;
  }
  await root.detach();
  return bytes / 1e6;
}

function print(name: string, value: string): void {
  console.log(`${name.padEnd(56)} ${value}`);
}

const shareWithinAim = (times: readonly number[]): string =>
  `${((100 * times.filter((time) => time <= FRAME_AIM_MS).length) / times.length).toFixed(1)} %`;

const busyPerFrame = ({ busyMs, frameTimes }: Minute): number => busyMs / frameTimes.length;

const solved = await solvedWorkbook();
const { executable } = findChromium();
const browser = await chromium.launch({ ...(executable !== undefined && { executablePath: executable }) });
try {
  await measureCommand(gradeCommand(solved, 'site', join(solved, 'site')));
  const server = await serveSite(join(solved, 'site'), 0);
  print(
    'gzip: the home page’s scripts, styles and data',
    `${((await homeClusterBytes(browser, server.url)) / 1000).toFixed(0)} KB`,
  );
  await server.close();

  await measureCommand(gradeCommand(solved, 'play', 'task-01', '--servers', '5'));
  const page = await browser.newPage({ viewport: VIEWPORT });
  await page.goto(pathToFileURL(join(solved, '.grade/play.html')).href);
  const view = page.locator('.play-view');
  const printMemory = async (when: string): Promise<void> =>
    print(
      `memory ${when}`,
      `${(await heapMegabytes(browser)).toFixed(0)} MB, ${await view.getAttribute('data-steps')} steps`,
    );
  await page.getByLabel('Random faults').check();
  const minutes: Minute[] = [];
  for (let minute = 1; minute <= MINUTES; minute++) {
    minutes.push(await measureMinute(page));
    if (minute === 1 || minute === MINUTES) await printMemory(`after ${minute} min`);
  }
  const [first, last] = [minutes[0] as Minute, minutes.at(-1) as Minute];
  print(`frames within ${FRAME_AIM_MS} ms`, shareWithinAim(minutes.flatMap(({ frameTimes }) => frameTimes)));
  print(
    '  in the first minute, and in the last',
    `${shareWithinAim(first.frameTimes)}, ${shareWithinAim(last.frameTimes)}`,
  );
  const ratio = (busyPerFrame(last) / busyPerFrame(first)).toFixed(2);
  print('work per frame in the last minute', `${busyPerFrame(last).toFixed(1)} ms   ratio ${ratio} to the first`);

  await page.getByRole('button', { name: 'Step back' }).click();
  await sleep(1000);
  const startedAt = performance.now();
  await page.keyboard.press('1');
  await page.locator('.inspector[aria-busy="false"]').waitFor({ timeout: 0 });
  print(
    'selecting a server one step back, which replays the run',
    `${((performance.now() - startedAt) / 1000).toFixed(1)} s`,
  );

  await page.keyboard.press('End');
  await page.getByLabel('Speed').selectOption('4');
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await page.getByText('as long as a run can be').waitFor({ timeout: 0 });
  await printMemory('at the limit of a run');
} finally {
  await browser.close();
  rmSync(solved, { recursive: true, force: true });
}
