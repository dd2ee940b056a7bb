import { hasBuiltIn, membersOf } from './built-in-slot.ts';
import { browserLacks, type MissingFeatureError } from './missing-feature.ts';

// This module and its imports must run in browsers that are too old for the rest.

/** The built-ins since ES2023 that the grader itself may use, newest first. */
export const REQUIRED_BUILT_INS: readonly string[] = [
  ...membersOf('Map.prototype', 'getOrInsert getOrInsertComputed'),
  ...membersOf('WeakMap.prototype', 'getOrInsert getOrInsertComputed'),
  'RegExp.escape',
  'Promise.try',
  'Iterator.from',
  ...membersOf('Iterator.prototype', 'drop every filter find flatMap forEach map reduce some take toArray'),
  ...membersOf('Set.prototype', 'union intersection difference symmetricDifference'),
  ...membersOf('Set.prototype', 'isSubsetOf isSupersetOf isDisjointFrom'),
  'AbortSignal.any',
  'Promise.withResolvers',
  'Object.groupBy',
  'Map.groupBy',
  ...membersOf('String.prototype', 'isWellFormed toWellFormed'),
  ...membersOf('Array.prototype', 'findLast findLastIndex toReversed toSorted toSpliced with'),
];

/** Returns an error if this browser is too old for the grader itself. */
export function checkBrowser(): MissingFeatureError | undefined {
  const name = REQUIRED_BUILT_INS.find((path) => !hasBuiltIn(path));
  if (name === undefined) return undefined;
  const advice = 'Use Chrome or Edge 145, Firefox 144, Safari 26.2 or a later version, or grade in the terminal.';
  return browserLacks(`${name}, which the grader needs`, advice);
}
