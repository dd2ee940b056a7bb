import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { NODE_VERSION } from './node-version.js';

const root = join(import.meta.dirname, '../..');
const VERSION = /(?:node-version: |node: \[|node:|setup_|"node": "(?:>=)?|@types\/node": "\^|Node\.js )(\d\d)\b/g;

test('the manifest, workflows, recipes and manuals name the required version', () => {
  const files = glob.sync(['package.json', 'README.md', '.github/**', 'templates/**', 'grader/docs/*.md'], {
    cwd: root,
    // These two describe releases.
    ignore: ['**/{CHANGELOG,MEASUREMENTS}.md'],
  });
  const mentions = files.flatMap((file) =>
    Array.from(readFileSync(join(root, file), 'utf8').matchAll(VERSION), ([, version]) => ({ file, version })),
  );
  expect(mentions.map(({ file }) => file)).toContain('templates/Dockerfile');
  expect(mentions.filter(({ version }) => Number(version) !== NODE_VERSION)).toEqual([]);
});
