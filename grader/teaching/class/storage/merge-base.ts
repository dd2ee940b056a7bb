import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { withoutInferredTotal } from '../marking/mark-totals.ts';
import { hashOf } from './fingerprint.ts';
import { putFile } from './put-file.ts';
import { readSettings, type ClassSettings } from './settings.ts';
import { readShard, type StoredSubmission } from './stored.ts';
import { tryParseJson } from '../../../base/try-parse-json.ts';

const FILE = 'merge-bases.json';

/**
 * What a folder has seen of the class that it was copied from or merged into. Whatever differs from this was decided
 * later, and must not be undone. The copy stores it, since a merged folder must not depend on its history.
 */
export interface MergeBase {
  /** The overrides of the `--settings` folder when it was last copied. */
  readonly overrides: readonly Override[];
  /** For a shard: the states of the merged folder that it has copied or produced. */
  readonly states: readonly ClassState[];
}

export const NO_MERGE_BASE: MergeBase = { overrides: [], states: [] };

const baseFile = v.object({ overrides: v.array(v.unknown()), states: v.array(v.unknown()) });

/** Something that the instructor set for one student or submission, with `--only`. */
export interface Override {
  readonly kind: 'mark' | 'extension' | 'penalty' | 'chosen file';
  readonly name: string;
  readonly value: unknown;
}

/** A fingerprint of each setting and submission, by its name in messages. */
export type ClassState = Readonly<Record<string, string>>;

export function listOverrides({ manualMarks = [], deadline, choices }: ClassSettings): readonly Override[] {
  const list = (kind: Override['kind'], values: readonly { readonly submission: string }[] = []): readonly Override[] =>
    values.map((value) => ({ kind, name: value.submission, value }));
  return [
    ...manualMarks.map((mark): Override => ({ kind: 'mark', name: mark.name, value: withoutInferredTotal(mark) })),
    ...list('extension', deadline?.extensions),
    ...list('penalty', deadline?.penalties),
    ...list('chosen file', choices),
  ];
}

export function stateOf(
  { tasks, deadline, roster, takesBest, weights, omittedTests }: ClassSettings,
  submissions: readonly StoredSubmission[],
): ClassState {
  const state: Record<string, string> = {
    'the tasks': hashOf(tasks),
    'the deadline': hashOf([deadline?.due, deadline?.zone]),
    'the late penalty': hashOf([deadline?.latePenalty]),
    'the grace period': hashOf([deadline?.graceMinutes]),
    'the roster or its options': hashOf([roster]),
    '--take-best': hashOf([takesBest]),
    ...(deadline?.isAllLate && { '--all-late': hashOf(true) }),
    ...(weights && { 'the weights': hashOf(weights) }),
    ...(omittedTests && { 'the omitted tests': hashOf(omittedTests) }),
  };
  for (const { id, uploads, tasks: graded } of submissions)
    state[`the work of ${id}`] = hashOf([uploads, graded.map(({ codeHash }) => codeHash)]);
  return state;
}

/** Includes outdated results, so that an interrupted merge doesn't look like a correction. */
export async function readState(out: string, settings: ClassSettings): Promise<ClassState> {
  return stateOf(settings, await readShard(out, settings));
}

export function findDifferences(a: ClassState, b: ClassState): readonly string[] {
  return Object.keys({ ...a, ...b }).filter((name) => a[name] !== b[name]);
}

/** Returns the base of `out` after a run with the settings of `source`. Call this before class.json is replaced. */
export async function nextMergeBase(
  out: string,
  source: string,
  { isCopy, isShard }: { readonly isCopy: boolean; readonly isShard: boolean },
): Promise<MergeBase> {
  const [base, stored] = await Promise.all([readMergeBase(out), readSettings(source)]);
  const overrides = isCopy && stored ? listOverrides(stored) : base.overrides;
  if (!isShard) return { overrides, states: base.states };
  // Without --settings, a shard's options are meant to replace those of the merged folder.
  return { overrides, states: stored && !stored.shard ? [...base.states, await readState(source, stored)] : [] };
}

export async function readMergeBase(out: string): Promise<MergeBase> {
  const stored = tryParseJson(await readFile(join(out, FILE), 'utf8').catch(() => ''));
  if (v.is(baseFile, stored)) return stored as MergeBase;
  // In the earlier format, the file lists only the states, and class.json has the overrides.
  const settings: (ClassSettings & { readonly copiedOverrides?: readonly Override[] }) | null = await readSettings(out);
  return { overrides: settings?.copiedOverrides ?? [], states: Array.isArray(stored) ? (stored as ClassState[]) : [] };
}

export async function writeMergeBase(out: string, { overrides, states }: MergeBase): Promise<void> {
  const isEmpty = overrides.length === 0 && states.length === 0;
  await putFile(join(out, FILE), isEmpty ? null : `${JSON.stringify({ overrides, states })}\n`);
}
