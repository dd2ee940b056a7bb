import { applyCorrections, findCorrection } from './correct-query.ts';
import type { PhraseIndex } from './phrase-index.ts';
import { withDesignOpening } from './question-kind.ts';
import type { Synonym } from './synonyms.ts';
import { isProduct, isProtocol, isStopWord, isVague, searchWordsOf, stemOf } from './terms.ts';

/** In a longer query, a word that exists is taken to be finished. */
const UNFINISHED_QUERY_WORDS_MAX = 2;
/** Before the query's end, where typing goes on, a shorter word is not completed. */
const SHORTENED_LETTERS_MIN = 4;
/** Without these, “how does Paxos work” and “what is the point of terms” ask for a definition. */
const QUESTION_FRAME =
  /\bthe (?:point|purpose|role|job) of\b|\bin (?:simple|plain|layman\S*) \w+|\blike i\W?a?m \w+|(?<=\bhow .*) works?(?=\W*$| in )/gi;
/** Asks for an explanation of any subject. As keywords, these rare words would outweigh the subject. */
const REQUEST = /\b(?:\w+ (?:me|us)|walk) ?through\b|\bdescribe\b|\bgive (?:me|us)\b/gi;
/** `design a lock like Chubby` asks for a lock, whichever card cites Chubby. */
const DESIGN_EXAMPLE = /(?<=^design .+ )(?:like|similar to) \S+/i;
const NUMBER_WORDS = 'zero one two three four five six seven eight nine'.split(' ');
/** The book spells out amounts. Its digits are labels, as in `Figure 8`, or parts of examples. */
const DIGIT_AMOUNT =
  /(?<![\w.+-]|\+ |\b(?:figure|phase|task|step|day|term|index|slot|round|view) )\d(?![\w+]|\.\d| \+)/gi;
/** With this many other keywords, a lone product is only the setting, as in `how do I replace a disk in etcd`. */
const SUBJECT_KEYWORDS_MIN = 2;
const SETTING_WEIGHT = 0.4;
const PART_LETTERS_MIN = 3;
const COMPOUND_LETTERS_MAX = 30;
const AMOUNT = /^(?:many|three|four|five|seven|\d?f\+1)$/;

/** A word of the query that carries meaning. */
export interface Keyword {
  /** As typed, in lower case. */
  readonly word: string;
  readonly term: string;
  /** Whether no entry has a form, synonym or completion of it, or a word that is one typo away. */
  readonly isUnknown: boolean;
  /** Whether `term` is a correction of what was typed. */
  readonly isMisspelt: boolean;
  /** Scales all its matches. */
  readonly weight: number;
  readonly expansions: readonly Expansion[];
}

/** A phrase that is searched for in place of a keyword. */
export interface Expansion {
  readonly kind: 'word' | 'completion' | 'synonym';
  readonly phrase: readonly string[];
  /** How many keywords share it, as `data` and `center` share `zone`. */
  readonly span: number;
}

export interface ParsedQuery {
  /** The query with its typos corrected. */
  readonly text: string;
  readonly keywords: readonly Keyword[];
}

/** Corrects typos first, so that a corrected word has its synonyms, and counts in names and in the question's form. */
export function parseQuery(query: string, index: PhraseIndex, synonyms: readonly Synonym[]): ParsedQuery {
  const corrections = keywordsOf(query, index, synonyms)
    .filter(({ isUnknown, term }) => isUnknown && !isVague(term))
    .flatMap(({ word }) => findCorrection(word, query, index.words) ?? []);
  const text = applyCorrections(query, corrections);
  const keywords = keywordsOf(text, index, synonyms).map((keyword): Keyword => {
    const correction = corrections.find(({ meant }) => meant === keyword.word);
    return correction
      ? { ...keyword, word: correction.typed, isMisspelt: true, isUnknown: !correction.isLikely }
      : { ...keyword, isMisspelt: false };
  });
  return { text, keywords };
}

function keywordsOf(
  query: string,
  index: PhraseIndex,
  synonyms: readonly Synonym[],
): readonly Omit<Keyword, 'isMisspelt'>[] {
  const words = searchWordsOf(
    withDesignOpening(query)
      .replace(DESIGN_EXAMPLE, ' ')
      .replaceAll(REQUEST, ' ')
      .replaceAll(QUESTION_FRAME, ' ')
      .replaceAll(DIGIT_AMOUNT, (digit) => NUMBER_WORDS[Number(digit)] ?? digit),
  );
  const setting = settingOf(words);
  const isKnown = ({ phrase }: Expansion): boolean => index.find(phrase).size > 0;
  return words.flatMap((word, position) => {
    if (isStopWord(word)) return [];
    const term = stemOf(word);
    const isSetting = term === setting || isProtocolSettingAt(position, words) || isSideClauseAt(position, words);
    const weight = isSetting ? SETTING_WEIGHT : 1;
    const amounts = amountsAt(position, words, index, synonyms).filter(isKnown);
    if (amounts.length > 0) return { word, term, isUnknown: false, weight, expansions: amounts };
    const expansions = [
      expansionOf('word', word),
      ...compoundsAt(position, words),
      ...splitsOf(word),
      ...synonymsAt(position, words, synonyms),
    ].filter(isKnown);
    const mayBeShortened = word.length >= SHORTENED_LETTERS_MIN || position === words.length - 1;
    if ((expansions.length === 0 && mayBeShortened) || words.length <= UNFINISHED_QUERY_WORDS_MAX)
      expansions.push(
        ...index.words.filter((one) => one.startsWith(word)).map((one) => expansionOf('completion', one)),
      );
    return { word, term, isUnknown: expansions.length === 0, weight, expansions };
  });
}

/** Returns the product that the query names in passing. Its rare name would outweigh the subject. */
function settingOf(words: readonly string[]): string | undefined {
  const terms = words.filter((word) => !isStopWord(word)).map(stemOf);
  const products = terms.filter(isProduct);
  const others = terms.filter((term) => !isProduct(term) && !isVague(term));
  return products.length === 1 && others.length >= SUBJECT_KEYWORDS_MIN ? products[0] : undefined;
}

/** `why are signatures needed in BFT` asks about signatures. */
function isProtocolSettingAt(position: number, words: readonly string[]): boolean {
  const [before = '', word = ''] = [words[position - 1], words[position]];
  return /^(?:in|for)$/.test(before) && position === words.length - 1 && (isProtocol(stemOf(word)) || word === 'bft');
}

/** `how do I add a server without downtime` asks about adding one. */
function isSideClauseAt(position: number, words: readonly string[]): boolean {
  const before = words.slice(0, position + 1).join(' ');
  return /^how (?:do i|can i|to) .+ without\b/.test(before);
}

function expansionOf(kind: Expansion['kind'], word: string, span = 1): Expansion {
  return { kind, phrase: [stemOf(word)], span };
}

/** `how many replicas` is answered by an amount of them, such as `three servers` or `3f + 1 replicas`. */
function amountsAt(
  position: number,
  words: readonly string[],
  index: PhraseIndex,
  synonyms: readonly Synonym[],
): readonly Expansion[] {
  const noun = words[position + 1];
  if (words[position - 1] !== 'how' || words[position] !== 'many' || noun === undefined) return [];
  const nouns = [expansionOf('word', noun), ...synonymsAt(position + 1, words, synonyms)];
  return index.words
    .filter((word) => AMOUNT.test(word))
    .flatMap((amount) => nouns.map((one) => ({ ...one, phrase: [stemOf(amount), ...one.phrase] })));
}

/** Joins a word to each neighbour, so that `match index` finds `matchIndex`. */
function compoundsAt(position: number, words: readonly string[]): readonly Expansion[] {
  return [words.slice(position - 1, position + 1), words.slice(position, position + 2)]
    .filter((pair) => pair.length === 2 && !pair.some(isStopWord))
    .map((pair) => expansionOf('word', pair.join(''), 2));
}

/** Splits a word at each letter, so that `multipaxos` finds `Multi-Paxos`. */
function splitsOf(word: string): readonly Expansion[] {
  const count = word.length > COMPOUND_LETTERS_MAX ? 0 : word.length - 2 * PART_LETTERS_MIN + 1;
  return Array.from({ length: count }, (_, i) => {
    const parts = [word.slice(0, PART_LETTERS_MIN + i), word.slice(PART_LETTERS_MIN + i)];
    return { kind: 'word', phrase: parts.map(stemOf), span: 1 };
  });
}

/** Returns the synonyms of the word, and of each phrase of the query that includes it. */
function synonymsAt(position: number, words: readonly string[], synonyms: readonly Synonym[]): readonly Expansion[] {
  const stems = words.map(stemOf);
  return synonyms.flatMap(({ typed, phrase }) => {
    const offset = typed.indexOf(stems[position] ?? '');
    const start = position - offset;
    if (offset < 0 || typed.some((stem, i) => stems[start + i] !== stem)) return [];
    const span = words.slice(start, start + typed.length).filter((word) => !isStopWord(word)).length;
    return { kind: 'synonym', phrase, span };
  });
}
