import type { PartlyWritten, SuiteBinding } from '../../harness/suite/binding.ts';
import type { TaskManifest } from '../../results/model.ts';
import type { JobUnit } from '../job.ts';

/** Matches the compiler's output, which has no comments between statements and may add a number to the name. */
const STUB_CALL = /\bnotWritten\d*\("([\w$.]+)"\)/g;

/** Sorts the exports of a compiled file into written functions and stubs. Undefined unless it has both. */
export function findPartlyWritten(
  compiled: string,
  { exports, sharedData = [] }: Pick<TaskManifest, 'exports' | 'sharedData'>,
): PartlyWritten | undefined {
  const stubs = new Set(Array.from(compiled.matchAll(STUB_CALL), ([, name]) => name));
  const written = exports.filter((name) => !stubs.has(name));
  if (written.length === 0 || written.length === exports.length) return undefined;
  const irreplaceable = sharedData.filter((group) => group.some((name) => written.includes(name))).flat();
  return { written, standIns: exports.filter((name) => stubs.has(name) && !irreplaceable.includes(name)) };
}

/**
 * Configures a suite's early checks. Exhaustive tests are too slow to rerun. A capstone's clusters get no stand-ins,
 * because a failure there could come from an earlier task.
 */
export function earlyCheckSettings(
  { partlyWritten, own }: JobUnit,
  suite: string,
): Pick<SuiteBinding, 'partlyWritten'> {
  if (!partlyWritten) return {};
  if (suite === 'exhaustive') return { partlyWritten: { ...partlyWritten, isSlow: true } };
  const hasEarlierParts = suite !== 'unit' && Object.keys(own).length > 0;
  return { partlyWritten: hasEarlierParts ? { ...partlyWritten, standIns: [] } : partlyWritten };
}
