import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { writeFileWithParents } from '../../base/system/replace-file.ts';
import { firstStarterOf } from '../../testing/released-starters.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { ARCHIVE_PATH, packArchive } from '../../grading/workbook/archive.ts';
import { installStarters } from './install-starters.ts';

const FILE = 'tasks/task-03-commitment/commitment.ts';
const released = firstStarterOf('task-03-commitment');
const withNotes = `${released}// My notes.\n`;

function archiveWith(starter: string): Buffer {
  return packArchive({ code: {}, open: [], starters: { [FILE]: starter } });
}

test.each([
  ['replaces a released starter, without the previous archive', released, null, 'new\n'],
  ['replaces a released starter that is older than the previous archive', released, 'previous\n', 'new\n'],
  ['replaces the previous starter, as Windows saves it', '\uFEFFprevious\r\n', 'previous\n', 'new\n'],
  ['keeps a released starter with a comment added', withNotes, released, withNotes],
])('an update %s', async (_, text, previous, expected) => {
  const root = scratchFolder();
  await writeFileWithParents(join(root, FILE), text);
  await writeFileWithParents(join(root, ARCHIVE_PATH), archiveWith('new\n'));
  if (previous !== null) await writeFileWithParents(join(root, '.grade/laid-out'), archiveWith(previous));
  expect(await installStarters(root)).toBeNull();
  expect(readFileSync(join(root, FILE), 'utf8')).toBe(expected);
});

test('lays out a deleted file again', async () => {
  const root = scratchFolder();
  for (const path of [ARCHIVE_PATH, '.grade/laid-out'])
    await writeFileWithParents(join(root, path), archiveWith('new\n'));
  mkdirSync(dirname(join(root, FILE)), { recursive: true });
  expect(await installStarters(root)).toBeNull();
  expect(readFileSync(join(root, FILE), 'utf8')).toBe('new\n');
});
