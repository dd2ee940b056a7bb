import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { scratchFolder } from '../scratch.ts';

/** The releases that wrote the fixtures. README.md says how. */
export const RELEASES = ['0.1.0', '1.0.0', '1.4.0', '2.0.0'] as const;
/** Those that also have a site, saved runs, stores, rosters and manual marks. */
export const RELEASES_WITH_SITE = ['1.0.0', '1.4.0', '2.0.0'] as const;

export type Release = (typeof RELEASES)[number];
export type FixtureName = 'workbook' | 'class' | 'hand-out' | 'store' | 'runs' | 'site';

/** Returns a fixture's files by path. */
export function readFixture(release: Release, name: FixtureName): ReadonlyMap<string, Buffer> {
  const packed = readFileSync(join(import.meta.dirname, release, `${name}.json.gz`));
  const files = JSON.parse(gunzipSync(packed).toString()) as Record<string, string | { base64: string }>;
  return new Map(
    Object.entries(files).map(([path, contents]) => [
      path,
      typeof contents === 'string' ? Buffer.from(contents) : Buffer.from(contents.base64, 'base64'),
    ]),
  );
}

export function fixtureFile(release: Release, name: FixtureName, path: string): Buffer {
  const bytes = readFixture(release, name).get(path);
  if (!bytes) throw new Error(`The fixture ${release}/${name} has no ${path}.`);
  return bytes;
}

/** Writes a fixture's files into a folder, by default a temporary one, and returns it. */
export function unpackFixture(release: Release, name: FixtureName, folder = scratchFolder()): string {
  for (const [path, bytes] of readFixture(release, name)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
  return folder;
}
