import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { readDownload } from './download.ts';

test.skipIf(process.platform === 'win32')(
  'accepts only ids that are portable file names, and gives a reason for each refusal',
  async () => {
    const folder = scratchFolder();
    for (const name of [
      'ada',
      'Ана Иванова',
      '=1+1',
      "o'hara, b_12",
      'a\\b',
      'C:\\x',
      '<img src=x onerror=alert(1)>',
      'con',
      'x.',
      '\u202Eada',
      'Bob',
      'x'.repeat(130),
      '学'.repeat(80),
    ])
      mkdirSync(join(folder, name));
    for (const name of ['eve.zip', 'BOB.zip', 'grades.csv', 'fay.rar', '.DS_Store'])
      writeFileSync(join(folder, name), '');
    symlinkSync('/etc', join(folder, 'etc'));
    const { entrants, refused } = await readDownload(folder);
    expect(entrants.map(({ id, attempts }) => `${id} ${attempts.map(({ kind }) => kind).join()}`)).toEqual([
      '=1+1 folder',
      'ada folder',
      'eve zip',
      "o'hara, b_12 folder",
      'Ана Иванова folder',
    ]);
    expect(refused.map(({ name, why }) => `${name.slice(0, 20)} ${why}`)).toEqual([
      "<img src=x onerror=a has a name that isn't a valid file name on every system: rename it",
      'BOB.zip is there twice, in upper and lower case: rename or remove one',
      'Bob is there twice, in upper and lower case: rename or remove one',
      "C:\\x has a name that isn't a valid file name on every system: rename it",
      "a\\b has a name that isn't a valid file name on every system: rename it",
      "con has a name that isn't a valid file name on every system: rename it",
      'etc is a symbolic link',
      'fay.rar is an archive, but not a zip: unpack it into a folder with their name',
      'grades.csv is neither a folder nor a zip',
      "x. has a name that isn't a valid file name on every system: rename it",
      `${'x'.repeat(20)} has a name that is too long for a file: shorten it`,
      "\u202Eada has a name that isn't a valid file name on every system: rename it",
      `${'学'.repeat(20)} has a name that is too long for a file: shorten it`,
    ]);
  },
);

test.runIf(process.platform === 'linux')('refuses a folder name encoded in Latin-1', async () => {
  const folder = scratchFolder();
  mkdirSync(Buffer.concat([Buffer.from(`${folder}/`), Buffer.from('Zoë', 'latin1')]));
  expect((await readDownload(folder)).refused).toEqual([
    { name: 'Zo\uFFFD', why: "has a name that isn't a valid file name on every system: rename it" },
  ]);
});
