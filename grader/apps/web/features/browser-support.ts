import { hasBuiltIn, membersOf } from './built-in-slot.ts';

// This module and its imports must run in browsers that are too old for the rest.

/** A feature of JavaScript that the learner's code has used, and that this browser lacks. */
export interface MissingFeature {
  /** For example, `Iterator.concat`. */
  readonly name: string;
  /** Where it is used, if that is known. The file may be an earlier task's. */
  readonly file?: string;
  readonly line?: number;
}

/** This browser can't run the code, so there is no verdict. The message is for the learner. */
export class MissingFeatureError extends Error {}

export function missingFeatureError({ name, file = 'your code', line }: MissingFeature): MissingFeatureError {
  const usedBy = line === undefined ? file : `line ${line} of ${file}`;
  const advice = 'Use a newer or different browser, grade in the terminal, or write the code without it.';
  return browserLacks(`${name}, which ${usedBy} uses`, advice);
}

function browserLacks(feature: string, advice: string): MissingFeatureError {
  return new MissingFeatureError(`This browser lacks ${feature}. That is no mistake in your code. ${advice}`);
}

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
