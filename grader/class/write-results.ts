import { readdir, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Mistake } from '../pipeline/diagnose/mistake.ts';
import { BYTE_ORDER_MARK } from '../pipeline/formats/csv.ts';
import { formats, type Format } from '../pipeline/formats/formats.ts';
import type { Task } from '../pipeline/model.ts';
import { renderPage } from '../pipeline/report/page.ts';
import { asRun, classResults, type ClassResults } from './class-results.ts';
import { renderClassPage } from './class-page.ts';
import { putFile } from './put-file.ts';
import { scoresTable } from './scores-table.ts';
import type { ClassSettings } from './settings.ts';
import { dealtTo } from './shard.ts';
import { isTestedBy, readStored } from './stored.ts';

export interface WriteRequest {
  /** The workbook's folder. */
  readonly root: string;
  /** Folder of the results. */
  readonly out: string;
  readonly settings: ClassSettings;
  readonly tasks: readonly Task[];
  readonly mistakes: readonly Mistake[];
  /** What tests each task now: results of anything else are as good as none. */
  readonly suites: ReadonlyMap<string, string>;
  /** What each submission's result is written in, beside its page. */
  readonly formats: readonly Format[];
}

/** Writes all that people and other programs read, from what is stored alone: the page of the class, the table, a page for each submission. */
export async function writeResults({
  root,
  out,
  settings,
  tasks,
  mistakes,
  suites,
  formats: chosen,
}: WriteRequest): Promise<ClassResults> {
  const ids = dealtTo(settings.shard, settings.submissions);
  const stored = await Promise.all(ids.map((id) => readStored(out, id)));
  const results = classResults(
    settings,
    stored.filter((one) => one !== null).filter((one) => isTestedBy(suites, one)),
    tasks,
  );
  for (const submission of results.submissions) {
    if (submission.tasks.length === 0) continue;
    const folder = join(out, 'students', submission.id);
    await putFile(join(folder, 'report.html'), await renderPage('html', asRun(submission), root));
    for (const format of chosen)
      await putFile(
        join(folder, `${format.name}${format.ending}`),
        await format.write({ result: asRun(submission), root }),
      );
  }
  await removeFormer(out, settings.submissions);
  await putFile(join(out, 'scores.csv'), BYTE_ORDER_MARK + scoresTable(results));
  await putFile(join(out, 'index.html'), await renderClassPage(results, mistakes, root));
  return results;
}

/** Who was renamed or has left the class is sent nothing by mistake. What somebody else has put there stays. */
async function removeFormer(out: string, submissions: readonly string[]): Promise<void> {
  const ours = ['report.html', ...formats.map(({ name, ending }) => `${name}${ending}`)];
  const names = await readdir(join(out, 'students')).catch(() => []);
  for (const name of names.filter((one) => !submissions.includes(one))) {
    const folder = join(out, 'students', name);
    await Promise.all(ours.map((file) => rm(join(folder, file), { force: true }).catch(() => undefined)));
    await rmdir(folder).catch(() => undefined);
  }
}
