import { existsSync } from 'node:fs';
import { copyFile, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import { retryWhileLocked } from '../support/platform.ts';
import { writeHandout, type HandoutOptions, type HandoutSummary } from './hand-out.ts';

const PACKAGE_ENTRIES = ['package.json', 'index.js', 'README.md', 'LICENSE', 'template', '.git'];

interface Manifest {
  readonly version: string;
  readonly description: string;
  readonly license: string;
  readonly engines: object;
}

/**
 * Writes the learner edition as the package behind `npm create the-consensus`. The folder must be new, empty or an
 * earlier package.
 */
export async function writeHandoutPackage(
  root: string,
  tasks: readonly Task[],
  folder: string,
  options: HandoutOptions,
): Promise<HandoutSummary | { readonly problem: string }> {
  const names = existsSync(folder) ? await readdir(folder).catch(() => ['not a folder']) : [];
  const unexpected = names.find((name) => !PACKAGE_ENTRIES.includes(name));
  if (unexpected !== undefined)
    return {
      problem: `Nothing was written, because ${folder} contains ${unexpected}. Choose a new or empty folder, or an earlier package.`,
    };
  const template = join(folder, 'template');
  const result = await writeHandout(root, tasks, template, options);
  if ('problem' in result) return result;
  // npm leaves .gitignore out of packages; index.js restores the name.
  const ignoreFile = join(template, '.gitignore');
  await retryWhileLocked(ignoreFile, () => rename(ignoreFile, join(template, '_gitignore')));
  for (const name of ['index.js', 'README.md'])
    await copyFile(join(root, 'templates/hand-out/create', name), join(folder, name));
  await copyFile(join(root, 'LICENSE'), join(folder, 'LICENSE'));
  await writeFile(join(folder, 'package.json'), buildManifest(await readFile(join(root, 'package.json'), 'utf8')));
  return result;
}

function buildManifest(text: string): string {
  const { version, description, license, engines } = JSON.parse(text) as Manifest;
  const manifest = {
    name: 'create-the-consensus',
    version,
    description,
    license,
    type: 'module',
    engines,
    bin: { 'create-the-consensus': 'index.js' },
    files: ['template'],
  };
  return `${JSON.stringify(manifest, null, 2)}\n`;
}
