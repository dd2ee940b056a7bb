import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withPublicTests } from '../../../authoring/hand-out.ts';
import { loadCatalogue, type Catalogue } from '../../../diagnosis/load-mistakes.ts';
import type { Task } from '../../../results/model.ts';
import { titleOf } from '../../../results/test-title.ts';
import { discover } from '../../../workbook/discover.ts';
import { mistakesAsset } from '../../site/language/asset-names.ts';
import { mistakeAssets } from './language-assets.ts';

const root = join(import.meta.dirname, '../../../..');
const task = (await discover(root)).tasks.find(({ id }) => id === 'task-03-commitment') as Task;

async function assetOf(published: Task): Promise<string> {
  const files = await mistakeAssets({ root, workbook: root, tasks: [published], hasSolutions: true });
  return String(files[mistakesAsset(task.id)]);
}

test('a site with all tests has the whole checklist', async () => {
  const { checklist } = (await import(`data:text/javascript,${encodeURIComponent(await assetOf(task))}`)) as Catalogue;
  expect(checklist).toEqual((await loadCatalogue(root, [task.id])).checklist);
});

test("with only public tests, task 3's mistakes and checklist name no withheld test", async () => {
  const asset = await assetOf(withPublicTests(task));
  const named = task.manifest.tests.filter((one) => asset.includes(one.name) || asset.includes(titleOf(one)));
  expect(new Set(named.map(({ suite }) => suite))).toEqual(new Set(['unit']));
});
