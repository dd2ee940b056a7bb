import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Edition } from './edition.ts';

const TEMPLATE = 'template';

interface Manifest {
  readonly version: string;
  readonly description: string;
  readonly license: string;
  readonly engines: object;
}

/** Wraps a hand-out in the package behind `npm create the-consensus`. */
export async function asPackage(root: string, { archive, files }: Edition): Promise<Edition> {
  const read = (path: string): Promise<string> => readFile(join(root, path), 'utf8');
  // npm leaves .gitignore out of packages; index.js restores the name.
  const template = [...files].map(
    ([path, contents]) => [`${TEMPLATE}/${path === '.gitignore' ? '_gitignore' : path}`, contents] as const,
  );
  return {
    workbook: TEMPLATE,
    archive,
    files: new Map([
      ...template,
      ['index.js', await read('templates/hand-out/create/index.js')],
      ['README.md', await read('templates/hand-out/create/README.md')],
      ['LICENSE', await read('LICENSE')],
      ['package.json', buildManifest(await read('package.json'), Object.keys(archive.starters))],
    ]),
  };
}

function buildManifest(text: string, learnerFiles: readonly string[]): string {
  const { version, description, license, engines } = JSON.parse(text) as Manifest;
  const manifest = {
    name: 'create-the-consensus',
    version,
    description,
    license,
    type: 'module',
    engines,
    bin: { 'create-the-consensus': 'index.js' },
    // Whatever an instructor's trial leaves in the template stays out of the tarball.
    files: [TEMPLATE, ...['.grade', '**/node_modules', ...learnerFiles].map((path) => `!${TEMPLATE}/${path}`)],
  };
  return `${JSON.stringify(manifest, null, 2)}\n`;
}
