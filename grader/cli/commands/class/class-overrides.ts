import { isDeepStrictEqual } from 'node:util';
import { sortAndTruncate } from '../../../class/list-names.ts';
import { readMergeBases, type ClassState } from '../../../class/storage/merge-base.ts';
import type { ClassSettings, Override } from '../../../class/storage/settings.ts';
import { escapeText } from '../../../support/escape.ts';
import { UsageError } from '../../../support/usage-error.ts';

/* Protects what the instructor set or corrected from the commands that replace a folder's settings. */

export function listOverrides({ manualMarks = [], deadline, choices }: ClassSettings): readonly Override[] {
  const list = (kind: Override['kind'], values: readonly { readonly submission: string }[] = []): readonly Override[] =>
    values.map((value) => ({ kind, name: value.submission, value }));
  return [
    ...manualMarks.map((value): Override => ({ kind: 'mark', name: value.name, value })),
    ...list('extension', deadline?.extensions),
    ...list('penalty', deadline?.penalties),
    ...list('chosen file', choices),
  ];
}

/** Throws a UsageError if `--settings` would drop an override that was set in the folder, and not copied to it. */
export function requireOverridesKept(folder: string, earlier: ClassSettings, next: ClassSettings): void {
  const lost = without(listOverrides(earlier), [...(earlier.copiedOverrides ?? []), ...listOverrides(next)]);
  refuseToUndo('--settings', folder, lost.map(describeOverride), 'Leave out --settings');
}

/** Throws a UsageError if the folder has an override that the shard has not seen, or has withdrawn one that it copied. */
export function requireOverridesMerged(folder: string, earlier: ClassSettings, shard: ClassSettings): void {
  const [current, copied] = [listOverrides(earlier), shard.copiedOverrides ?? []];
  const lost = without(current, [...copied, ...listOverrides(shard)]);
  const revived = without(listOverrides(shard), current).filter((one) => includes(copied, one));
  refuseToMerge(folder, [...lost, ...revived].map(describeOverride));
}

/** Throws a UsageError if any of the `replaced` settings and submissions has changed since the shard saw the folder. */
export async function requireCorrectionsMerged(
  folder: string,
  current: ClassState,
  replaced: readonly string[],
  shardFolder: string,
): Promise<void> {
  const bases = await readMergeBases(shardFolder);
  const unseen = replaced.filter((name) => bases.every((base) => base[name] !== current[name]));
  if (bases.length > 0) refuseToMerge(folder, unseen);
}

function describeOverride({ kind, name }: Override): string {
  return `the ${kind} of ${name}`;
}

function refuseToMerge(folder: string, undone: readonly string[]): void {
  refuseToUndo(
    'Merging',
    folder,
    undone,
    `Run each part again with --settings ${folder} and only the options that should change, which reuses the results, and then merge`,
  );
}

function refuseToUndo(action: string, folder: string, undone: readonly string[], advice: string): void {
  if (undone.length === 0) return;
  const names = sortAndTruncate([...new Set(undone)]);
  throw new UsageError(
    escapeText(
      `${action} would undo what you decided in ${folder} about ${names.join(', ')}. Nothing was changed. ${advice}, or choose a new folder with --out.`,
    ),
  );
}

function without(overrides: readonly Override[], others: readonly Override[]): readonly Override[] {
  return overrides.filter((one) => !includes(others, one));
}

function includes(overrides: readonly Override[], wanted: Override): boolean {
  return overrides.some((one) => isDeepStrictEqual(one, wanted));
}
