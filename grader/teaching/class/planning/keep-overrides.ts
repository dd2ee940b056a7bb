import { isDeepStrictEqual } from 'node:util';
import { carryCells, describeEarlierCell, listExtensions } from '../deadlines/earlier-cells.ts';
import { sortAndTruncate } from '../list-names.ts';
import { listOverrides, type ClassState, type MergeBase, type Override } from '../storage/merge-base.ts';
import type { ClassSettings } from '../storage/settings.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';

/* Protects what the instructor set or corrected from the commands that replace a folder's settings. */

/** Throws a UsageError if `--settings` would drop an override that was set in the folder, and not copied to it. */
export function requireOverridesKept(
  folder: string,
  earlier: ClassSettings,
  next: ClassSettings,
  base: MergeBase,
): void {
  const lost = without(listOverrides(earlier), [...base.overrides, ...listOverrides(next)]);
  refuseToUndo('--settings', folder, lost.map(describeOverride), 'Leave out --settings');
}

/** Throws a UsageError if `--due none` or `--people none` would remove extensions or penalties along with it. */
export function requireExtensionsKept(
  folder: string,
  earlier: ClassSettings,
  { deadline, roster }: ClassSettings,
): void {
  if (!deadline) {
    const lost = listOverrides(earlier).filter(({ kind }) => kind === 'extension' || kind === 'penalty');
    const advice = 'To ignore lateness, give --late-penalty 0 instead. Otherwise withdraw each with --only first';
    refuseToUndo('--due none', folder, lost.map(describeOverride), advice);
  } else if (earlier.roster && !roster) {
    const lost = listExtensions(earlier.roster, deadline).map(describeEarlierCell);
    refuseToUndo('--people none', folder, lost, 'First withdraw each by writing none in the roster');
  }
}

interface MergeTarget {
  readonly folder: string;
  readonly settings: ClassSettings;
  readonly state: ClassState;
  /** The names in `state` that the merge would change. */
  readonly replaced: readonly string[];
}

/** Throws a UsageError if merging would undo anything that was set, withdrawn or corrected since the shard's base. */
export function requireDecisionsMerged(
  { folder, settings, state, replaced }: MergeTarget,
  shard: ClassSettings,
  base: MergeBase,
): void {
  const [current, next] = [listOverrides(settings), listOverrides(shard)];
  const lost = without(current, [...base.overrides, ...next]);
  const revived = without(next, current).filter((one) => includes(base.overrides, one));
  refuseToMerge(folder, [...lost, ...revived].map(describeOverride));
  const corrected = replaced.filter((name) => base.states.every((seen) => seen[name] !== state[name]));
  if (base.states.length > 0) refuseToMerge(folder, corrected);
}

/** Throws a UsageError if the shards were graded with a roster that lacks the folder's extensions or entered times. */
export function requireCellsMerged({ folder, settings }: MergeTarget, { roster }: ClassSettings): void {
  if (!settings.roster || !roster) return;
  const lost = carryCells(settings.roster, settings.deadline, roster.table).filter(
    (cell) => !roster.earlierCells?.some((kept) => isDeepStrictEqual(kept, cell)),
  );
  refuseToMerge(folder, lost.map(describeEarlierCell));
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
