import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';
import { copyTask } from '../../../../testing/copy-task.ts';
import { hasFirefox, openInFirefox } from '../../../../testing/firefox.ts';
import { hasWebKit, openInWebKit } from '../../../../testing/webkit.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, 'task-05-election-restriction');

/** Playwright can't control these browsers, so a page around the play page does the clicking, and reports back. */
const DRIVER = `<!doctype html><iframe src="play.html" style="width: 1000px; height: 640px"></iframe><script type="module">
const frame = document.querySelector('iframe');
async function find(selector, text = '') {
  for (;;) {
    const all = frame.contentDocument?.querySelectorAll(selector) ?? [];
    const found = [...all].find((element) => element.textContent.includes(text));
    if (found) return found;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
const speed = await find('select');
speed.value = '4';
speed.dispatchEvent(new Event('change'));
await find('td .log-entry.is-committed');
(await find('.ring-node.is-leads')).click();
(await find('.inspector button', 'Crash')).click();
await find('.ring-node.is-down');
await find('.ring-node.is-leads');
(await find('button', 'Pause')).click();
await find('.time-run', 'Run');
await new Promise((resolve) => setTimeout(resolve, 1000));
const { hash } = (await find('.play-view')).dataset;
const ringHeight = (await find('.ring-area')).clientHeight;
await fetch('result', { method: 'POST', body: JSON.stringify({ hash, ringHeight, run: frame.contentWindow.location.hash.slice(1) }) });
</script>`;

beforeAll(() => grade('play', '5'));

test.for([
  ['Firefox', hasFirefox, openInFirefox],
  ['WebKit', hasWebKit, openInWebKit],
] as const)('%s runs the cluster, and the terminal replays the run alike', async ([, isInstalled, open], { skip }) => {
  if (!isInstalled()) skip();
  const server = createServer();
  const result = new Promise<unknown>((resolve) =>
    server.on('request', (request, response) => {
      if (request.url === '/result') return resolve(json(request).finally(() => response.end()));
      response.setHeader('content-type', 'text/html; charset=utf-8');
      response.end(
        request.url === '/play.html' ? readFileSync(join(book.root, '.grade/play/task-05-cluster.html')) : DRIVER,
      );
    }),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  open(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);

  const { hash, ringHeight, run } = (await result) as { hash: string; ringHeight: number; run: string };
  expect(ringHeight).toBeGreaterThan(300);
  const replay = await grade('replay', '5', `--schedule=${run}`, '--all');
  expect(replay.out.replaceAll(/\s+/g, ' ')).toContain(`sha-256 ${hash}`);
  expect(replay.out).toMatch(/crashes/);
});
