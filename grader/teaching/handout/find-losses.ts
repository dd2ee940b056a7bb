import { posix } from 'node:path';
import { unpackArchive } from '../../grading/workbook/archive.ts';
import { isReleasedStarter } from '../../grading/workbook/released-starters.ts';
import { archivePathOf, digestOfFile, type Edition } from './edition.ts';

/** The files of an earlier edition by path. Null stands for a link, or anything else that has no readable contents. */
export type EarlierFiles = ReadonlyMap<string, Buffer | null>;

/** The files that a new edition would remove or change, and that can't be generated again. */
export interface Losses {
  readonly edited: readonly string[];
  readonly added: readonly string[];
  /** The grader's saved state, and generated files without a recorded digest. They may or may not hold work. */
  readonly uncertain: readonly string[];
}

/** What package managers, file managers and the grader's caches leave in a workbook. */
export const DISPOSABLE_FILES: readonly string[] = [
  '**/{node_modules,.yarn}',
  '**/{node_modules,.yarn}/**',
  '**/{package-lock.json,pnpm-lock.yaml,pnpm-workspace.yaml,yarn.lock,bun.lock}',
  '**/{.DS_Store,Thumbs.db,desktop.ini}',
  '**/.grade/{cache,pages}/**',
];

const STATE_FOLDER = '.grade/';
const INSTALLED_ARCHIVE = `${STATE_FOLDER}laid-out`;

export function findLosses(earlier: EarlierFiles, edition: Edition): Losses {
  const inEdition = (path: string): string => posix.join(edition.workbook, path);
  const ownPaths = [archivePathOf(edition), inEdition(INSTALLED_ARCHIVE)];
  const [archive, installed] = ownPaths.map((path) => unpackArchive(earlier.get(path) ?? Buffer.alloc(0)));
  const starters = [archive, installed, edition.archive].flatMap((one) => Object.entries(one?.starters ?? {}));
  const recorded = Object.entries(archive?.digests ?? {}).map(([path, digest]) => ({ path: inEdition(path), digest }));
  const generated = Map.groupBy(
    [
      ...recorded,
      ...starters.map(([path, text]) => ({ path: inEdition(path), digest: digestOfFile(text) })),
      ...[...edition.files].map(([path, contents]) => ({ path, digest: digestOfFile(contents) })),
    ],
    ({ path }) => path,
  );
  const unrecorded = new Set(
    recorded.some(({ digest }) => digest !== null)
      ? []
      : [...recorded.map(({ path }) => path), ...edition.files.keys()],
  );

  const lossOf = (path: string, bytes: Buffer | null): keyof Losses | 'none' => {
    if (bytes === null) return 'added';
    const digest = digestOfFile(bytes);
    const isUnedited = generated.get(path)?.some((one) => one.digest === digest) ?? false;
    if (ownPaths.includes(path) || isUnedited || isReleasedStarter(bytes.toString())) return 'none';
    if (unrecorded.has(path) || path.startsWith(inEdition(STATE_FOLDER))) return 'uncertain';
    return generated.has(path) ? 'edited' : 'added';
  };
  const paths = [...earlier.keys()].sort();
  const {
    edited = [],
    added = [],
    uncertain = [],
  } = Object.groupBy(paths, (path) => lossOf(path, earlier.get(path) ?? null));
  return { edited, added, uncertain };
}
