import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { referenceIn } from './reference-in.ts';
import { filesLike, nameIn, sealOf } from './sealed-files.ts';

/** Name of the reference among the designs. */
export const REFERENCE = 'reference';

/** The correct designs of a task by name, the reference first; each is a file, or sealed as one. Null where there is none to read. */
export function designsIn(root: string, task: string): ReadonlyMap<string, string> | null {
  const reference = referenceIn(root, task);
  if (reference === null || designText(root, reference) === null) return null;
  const accepted = filesLike(root, `solutions/${task}/accepted/*.ts`);
  return new Map([
    [REFERENCE, reference],
    ...accepted.map((file) => [basename(file, '.ts'), join(root, file)] as const),
  ]);
}

/** What is written there; null where a course keeps it to itself. */
export function designText(root: string, file: string): string | null {
  const seal = sealOf(root);
  return seal ? (seal.designs?.[nameIn(root, file)] ?? null) : readFileSync(file, 'utf8');
}
