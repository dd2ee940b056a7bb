import { strToU8, zipSync } from 'fflate';
import {
  checksumOf,
  DOWNLOAD_FORMAT,
  DOWNLOAD_INDEX,
  type DownloadStamp,
} from '../../../../../learning/progress/download-layout.ts';
import { formatTaskRecords } from '../../../../../learning/progress/task-records.ts';
import { taskFolder } from '../../../../../grading/workbook/task-folders.ts';
import { RECORD_NAMES } from '../../../../../learning/study/records.ts';
import type { Version, Work } from '../work.ts';

const README = `# Your work on The Consensus

\`tasks/\` has the files that you edited. \`.grade/\` has your points, and your earlier versions in \`backup/\`.

- To continue in a browser, import the zip on the site's page "Your work".
- To continue in a terminal, run \`npx grade import <the zip>\` in a workbook.
`;

/** Zips the work in the layout of a workbook. Versions become its backups. Blank texts are left out. */
export function writeDownload(
  { files, versions, records, damaged = [] }: Work,
  now = new Date(),
): Uint8Array<ArrayBuffer> {
  const texts = new Map([['README.md', README]]);
  for (const { task, file, text } of files.filter(hasText)) texts.set(`${taskFolder(task)}/${file}`, text);
  for (const name of RECORD_NAMES.filter((one) => Object.keys(records[one]).length > 0))
    texts.set(`.grade/${name}.json`, formatTaskRecords<unknown>(records[name]));

  const backups: Record<string, Omit<Version, 'task' | 'file' | 'text'>> = {};
  const counts = new Map<string, number>();
  for (const { task, file, text, ...details } of versions.filter(hasText).toReversed()) {
    const number = (counts.get(task) ?? 0) + 1;
    counts.set(task, number);
    const path = `.grade/backup/${task}/${number}-${file}`;
    texts.set(path, text);
    backups[path] = details;
  }
  const stamp: DownloadStamp = { savedAt: now.toISOString(), checksums: files.map(({ text }) => checksumOf(text)) };
  texts.set(DOWNLOAD_INDEX, JSON.stringify({ version: DOWNLOAD_FORMAT, ...stamp, backups }));
  for (const [i, text] of damaged.entries()) texts.set(`.grade/damaged/${i + 1}.txt`, text);
  return zipSync(Object.fromEntries([...texts].map(([path, text]) => [path, strToU8(text)])));
}

function hasText({ text }: { readonly text: string }): boolean {
  return text.trim() !== '';
}
