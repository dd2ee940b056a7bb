import { correctTypo, isWithinEdits } from '../../../base/text/typos.ts';
import { STOP_WORDS } from './terms.ts';
import { wordsOf } from './words.ts';

const QUESTION_WORDS = ['what', 'why', 'how', 'when', 'does'];
/** In a shorter word, a changed letter often gives another real word: `shell`, `shall`. */
const LONG_STOP_WORD_LETTERS_MIN = 6;
/** In a shorter word, two edits often give another real word: `compress`, `compares`. */
const TWO_TYPOS_LETTERS_MIN = 11;

export interface Correction {
  readonly typed: string;
  readonly meant: string;
  /** If not, the typed word may well be a subject that the book lacks. */
  readonly isLikely: boolean;
}

/** Returns the word of the book, or the stop word, that a word without any match is a typo of. */
export function findCorrection(typed: string, query: string, bookWords: readonly string[]): Correction | undefined {
  const [first, ...others] = wordsOf(query);
  const openings = typed === first && others.length > 1 ? QUESTION_WORDS : [];
  const stopWord = STOP_WORDS.values().find(
    (word) =>
      isWithinEdits(typed, word, 1) &&
      (word.length >= LONG_STOP_WORD_LETTERS_MIN ||
        openings.includes(word) ||
        sortedLetters(word) === sortedLetters(typed)),
  );
  const meant =
    stopWord ??
    correctTypo(
      typed,
      bookWords.filter((word) => !STOP_WORDS.has(word)),
    );
  if (meant === null) return undefined;
  return { typed, meant, isLikely: typed.length >= TWO_TYPOS_LETTERS_MIN || isWithinEdits(typed, meant, 1) };
}

export function applyCorrections(query: string, corrections: readonly Correction[]): string {
  return query.replaceAll(
    /[\p{L}\p{N}]+/gu,
    (word) => corrections.find(({ typed }) => typed === word.toLowerCase())?.meant ?? word,
  );
}

function sortedLetters(word: string): string {
  return word.split('').sort().join('');
}
