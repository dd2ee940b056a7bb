import { join } from 'node:path';
import { writeFileWithParents } from '../../base/system/replace-file.ts';
import { destinationAt } from './destination.ts';
import { archivePathOf, digestOfFile, packEdition, type Edition } from './edition.ts';
import { findLosses, type EarlierFiles } from './find-losses.ts';

const COPIES_FOLDER = '.grade/replaced';

export type WriteOutcome =
  /** `copies` is the folder that has the earlier edition's uncertain files, if it had any. */
  | { readonly kind: 'written'; readonly files: number; readonly copies: string | null }
  /** The destination has something other than an earlier edition. */
  | { readonly kind: 'occupied' }
  | { readonly kind: 'has-work'; readonly edited: readonly string[]; readonly added: readonly string[] };

/**
 * Makes a folder or zip hold exactly this edition, or changes nothing if that would lose somebody's work. Files that
 * may hold work are first copied to the workbook in `root`.
 */
export async function writeEdition(root: string, edition: Edition, path: string): Promise<WriteOutcome> {
  const destination = destinationAt(path);
  const earlier = await destination.read(archivePathOf(edition));
  if (!earlier) return { kind: 'occupied' };
  const { edited, added, uncertain } = findLosses(earlier, edition);
  if (edited.length + added.length > 0) return { kind: 'has-work', edited, added };
  const copies = uncertain.length > 0 ? await saveCopies(root, earlier, uncertain) : null;
  const files = packEdition(edition);
  await destination.replace(files);
  return { kind: 'written', files: files.size, copies };
}

/** Names the folder after its contents, so that it replaces no other copies. */
async function saveCopies(root: string, earlier: EarlierFiles, paths: readonly string[]): Promise<string> {
  const files = paths.map((path) => [path, earlier.get(path) ?? ''] as const);
  const folder = join(
    root,
    COPIES_FOLDER,
    digestOfFile(files.map(([path, bytes]) => `${path} ${digestOfFile(bytes)}`).join('\n')),
  );
  for (const [path, bytes] of files) await writeFileWithParents(join(folder, path), bytes);
  return folder;
}
