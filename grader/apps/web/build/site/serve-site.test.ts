import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { serveSite } from './serve-site.ts';

test('serves pages as a static host does, but no hidden files', async () => {
  const folder = scratchFolder();
  for (const name of ['play', '.git']) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'index.html'), name);
  }
  const { url, close } = await serveSite(folder, 0);
  onTestFinished(close);
  const redirected = await fetch(`${url}play?task=1`);
  expect([redirected.url, await redirected.text()]).toEqual([`${url}play/?task=1`, 'play']);
  for (const path of ['missing/', '.git/index.html', '%2egit/index.html', '%E0%A4%A'])
    expect([path, (await fetch(url + path)).status]).toEqual([path, 404]);
  await expect(serveSite(folder, Number(new URL(url).port))).rejects.toThrow(/^Port \d+ is in use/);
});
