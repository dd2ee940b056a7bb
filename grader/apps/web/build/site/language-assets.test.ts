import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withPublicTests } from '../../../../teaching/handout/hand-out.ts';
import { loadCatalogue, type Catalogue } from '../../../../grading/diagnosis/load-mistakes.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { discover } from '../../../../grading/workbook/discover.ts';
import { mistakesAsset } from '../../site/language/language-data.ts';
import { mistakeAssets } from './language-assets.ts';

const root = join(import.meta.dirname, '../../../../..');
const task = (await discover(root)).tasks.find(({ id }) => id === 'task-03-commitment') as Task;

async function catalogueOnSite(workbook: string, published: Task): Promise<Catalogue> {
  const files = await mistakeAssets({ root, workbook, tasks: [published], hasSolutions: true });
  return (await import(
    `data:text/javascript,${encodeURIComponent(String(files[mistakesAsset(task.id)]))}`
  )) as Catalogue;
}

test("a site has each mistake's signature", async () => {
  const signatures = ({ mistakes }: Catalogue) => mistakes.map(({ id, outcomes }) => [id, outcomes]);
  expect(signatures(await catalogueOnSite(root, task))).toEqual(signatures(await loadCatalogue(root, [task.id])));
});

test("with only public tests, a course's checklist names no withheld test", async () => {
  const [shown, withheld] = ['unit', 'cluster'].map(
    (name) => task.manifest.tests.find(({ suite }) => suite === name)?.name,
  );
  const checklist = [
    { title: 'both', tests: [shown, withheld] },
    { title: 'withheld', tests: [withheld] },
  ];
  const book = emptyWorkbook();
  book.write(`tasks/${task.id}/mistakes/ours.ts`, `export const checklist = ${JSON.stringify(checklist)};`);
  expect((await catalogueOnSite(book.root, task)).checklist).toMatchObject(checklist);
  expect((await catalogueOnSite(book.root, withPublicTests(task))).checklist).toMatchObject([
    { title: 'both', tests: [shown] },
  ]);
});
