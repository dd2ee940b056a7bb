import { correctTypo } from '../../base/text/typos.ts';

const WORD_LENGTH_MIN = 2;
const TWO_TYPOS_LENGTH_MIN = 7;

/** Returns the name that a word misspells, or the only one that it abbreviates. Null if no name is that close. */
export function suggestName(word: string, names: readonly string[]): string | null {
  if (word.length < WORD_LENGTH_MIN) return null;
  const [completed = null, ...others] = new Set(names.filter((name) => name.startsWith(word)));
  const corrected = correctTypo(word, names, word.length < TWO_TYPOS_LENGTH_MIN ? 1 : 2);
  return corrected ?? (others.length === 0 ? completed : null);
}
