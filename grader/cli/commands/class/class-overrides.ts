import { isDeepStrictEqual } from 'node:util';
import { sortAndTruncate } from '../../../class/list-names.ts';
import type { ClassSettings, Override } from '../../../class/settings.ts';
import { escapeText } from '../../../support/escape.ts';
import { UsageError } from '../../../support/usage-error.ts';

/* Protects what the instructor set with `--only` from the commands that replace a folder's settings. */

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
  refuseToUndo('--settings', folder, lost, 'Leave out --settings');
}

/** Throws a UsageError if the folder has an override that the shard has not seen, or has withdrawn one that it copied. */
export function requireOverridesMerged(folder: string, earlier: ClassSettings, shard: ClassSettings): void {
  const [current, copied] = [listOverrides(earlier), shard.copiedOverrides ?? []];
  const lost = without(current, [...copied, ...listOverrides(shard)]);
  const revived = without(listOverrides(shard), current).filter((one) => includes(copied, one));
  refuseToUndo(
    'Merging',
    folder,
    [...lost, ...revived],
    `Run each part again with --settings ${folder}, which reuses the results, and then merge`,
  );
}

function refuseToUndo(action: string, folder: string, overrides: readonly Override[], advice: string): void {
  if (overrides.length === 0) return;
  const names = sortAndTruncate([...new Set(overrides.map(({ kind, name }) => `the ${kind} of ${name}`))]);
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
