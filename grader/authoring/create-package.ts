import { existsSync } from 'node:fs';
import { copyFile, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import { handOut, type Giving, type HandOut } from './hand-out.ts';

const OWN = ['package.json', 'index.js', 'README.md', 'LICENSE', 'template', '.git'];

interface Manifest {
  readonly version: string;
  readonly description: string;
  readonly license: string;
  readonly engines: object;
}

/** Writes the edition for learners as the package behind `npm create the-consensus`, into a new folder or that of an earlier one. */
export async function handOutPackage(
  root: string,
  tasks: readonly Task[],
  folder: string,
  giving: Giving,
): Promise<HandOut | { readonly problem: string }> {
  const names = existsSync(folder) ? await readdir(folder).catch(() => ['not a folder']) : [];
  const other = names.find((name) => !OWN.includes(name));
  if (other !== undefined)
    return {
      problem: `Nothing was written, because ${folder} contains ${other}. Choose a new or empty folder, or an earlier package.`,
    };
  const template = join(folder, 'template');
  const made = await handOut(root, tasks, template, giving);
  if ('problem' in made) return made;
  // npm packs no file of that name; index.js gives it back.
  await rename(join(template, '.gitignore'), join(template, '_gitignore'));
  for (const name of ['index.js', 'README.md'])
    await copyFile(join(root, 'templates/hand-out/create', name), join(folder, name));
  await copyFile(join(root, 'LICENSE'), join(folder, 'LICENSE'));
  await writeFile(join(folder, 'package.json'), manifestFrom(await readFile(join(root, 'package.json'), 'utf8')));
  return made;
}

function manifestFrom(text: string): string {
  const { version, description, license, engines } = JSON.parse(text) as Manifest;
  const own = {
    name: 'create-the-consensus',
    version,
    description,
    license,
    type: 'module',
    engines,
    bin: { 'create-the-consensus': 'index.js' },
    files: ['template'],
  };
  return `${JSON.stringify(own, null, 2)}\n`;
}
