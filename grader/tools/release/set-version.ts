import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../base/usage-error.ts';

interface Versioned {
  version: string;
}

/** Throws unless `version` has three numbers and follows the workbook's version. */
export function requireLaterVersion(root: string, version: string): void {
  const { version: current } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Versioned;
  const isValid = /^(?:0|[1-9]\d*)(?:\.(?:0|[1-9]\d*)){2}$/.test(version);
  if (!isValid || version.localeCompare(current, 'en', { numeric: true }) <= 0)
    throw new UsageError(`Name one version that is later than ${current}: npm run release -- <major>.<minor>.<patch>`);
}

/** Sets the version in the manifests and the lock file. */
export function setVersion(root: string, version: string): void {
  for (const path of ['package.json', 'grader/package.json', 'package-lock.json']) {
    editFile(join(root, path), (text) => {
      const manifest = JSON.parse(text) as Versioned & { packages?: Record<string, Versioned> };
      for (const entry of [manifest, manifest.packages?.[''], manifest.packages?.['grader']])
        if (entry) entry.version = version;
      return `${JSON.stringify(manifest, null, 2)}\n`;
    });
  }
}

/** Gives the changelog's unreleased changes, if it has any, the version as their heading. */
export function nameUnreleasedChanges(root: string, version: string): void {
  editFile(join(root, 'grader/docs/CHANGELOG.md'), (text) => text.replace(/^## Unreleased$/m, `## ${version}`));
}

export function editFile(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}
