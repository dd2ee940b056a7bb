import { sum } from '../../../base/arithmetic.ts';
import { asksForDefinition, asksWhatNameMeans, isQuestion } from './is-question.ts';
import { parseQuery, type Keyword, type Expansion } from './parse-query.ts';
import { PhraseIndex } from './phrase-index.ts';
import { hasPhrase, partsOf, type EntryParts, type GlossaryNames, type SearchEntry } from './search-entry.ts';
import { listSynonyms } from './synonyms.ts';
import { isVague, termsOf, isProtocol } from './terms.ts';
import { keyOf, wordsOf } from './words.ts';

export interface SearchHit<Entry> {
  readonly entry: Entry;
  readonly score: number;
  /** The entry's terms that matched. */
  readonly terms: readonly string[];
  /** The share of the query's subject that the entry matches, from 0 to 1. Rare words count more, and misspelt ones never match. */
  readonly coverage: number;
  /** Whether the entry is about the query's subject. Other hits match only in part. */
  readonly isAnswer: boolean;
  /** Whether the entry has a form or completion of every keyword, without the help of synonyms. */
  readonly hasAllWords: boolean;
}

export interface SearchResult<Entry> {
  /** The entries that match any keyword, best first. */
  readonly hits: readonly SearchHit<Entry>[];
  /** The words of the query's subject that no entry has. If there are any, no hit is an answer. */
  readonly unknownWords: readonly string[];
}

/** Takes a name, some words or a whole question. */
export type Search<Entry> = (query: string) => SearchResult<Entry>;

const EXPANSION_WEIGHTS: Readonly<Record<Expansion['kind'], number>> = {
  word: 1,
  correction: 0.8,
  synonym: 0.7,
  completion: 0.5,
};
const VAGUE_WEIGHT = 0.4;
/** For a passage that has the whole query. The same words say less if they are scattered over the entry. */
const PASSAGE_BONUS = 1;
/** For a heading that has the whole query, and no other words. */
const HEADING_BONUS = 1.5;
/** For a definition, if the query asks for something else. Definitions are short and full of the book's names. */
const DEFINITION_WEIGHT = 0.85;
const RARE_WORD_ENTRIES_MAX = 12;
/** The start of a title names its entry only if it has this many words. */
const TITLE_START_WORDS_MIN = 5;
const LEVEL_WEIGHTS = { overview: 1.1, detail: 0.7 };

interface Match extends Expansion {
  readonly score: number;
}

interface KeywordMatches {
  readonly keyword: Keyword;
  readonly importance: number;
  readonly byEntry: ReadonlyMap<SearchEntry, readonly Match[]>;
}

export function createSearch<Entry extends SearchEntry>(
  entries: readonly Entry[],
  glossary: GlossaryNames = [],
): Search<Entry> {
  const index = new PhraseIndex(entries);
  const synonyms = listSynonyms(glossary);
  const parts = new Map(entries.map((entry) => [entry, partsOf(entry)]));
  return (query) => {
    const keywords = parseQuery(query, index, synonyms);
    const matches = keywords.map((keyword) => matchKeyword(keyword, index));
    const wantsDefinition = asksForDefinition(query);
    const nameRankOf = createNameRanking(query, wantsDefinition ? keywords : undefined);
    const subject = subjectAmong(matches);
    const unknownWords = subject.flatMap(({ keyword }) => (keyword.isUnknown ? keyword.word : []));
    const answersQuery = createAnswerTest(query);
    const hits = entries
      .filter((entry) => matches.some(({ byEntry }) => byEntry.has(entry)))
      .map((entry) => {
        const entryParts = parts.get(entry) ?? partsOf(entry);
        const hit = hitOf(entry, entryParts, matches, index);
        const words = subjectWordsIn(entry, entryParts, subject);
        const isAnswer = unknownWords.length === 0 && answersQuery(words);
        const score = hit.score * kindWeightOf(entry, wantsDefinition);
        return { hit: { ...hit, score, coverage: coverageOf(words), isAnswer }, rank: nameRankOf(entry) };
      })
      .sort((a, b) => a.rank - b.rank || b.hit.score - a.hit.score)
      .map(({ hit }) => hit);
    return { hits, unknownWords: [...new Set(unknownWords)] };
  };
}

/** Leaves out the vague words, unless the query has no others. */
function subjectAmong(matches: readonly KeywordMatches[]): readonly KeywordMatches[] {
  const specific = matches.filter(({ keyword }) => !isVague(keyword.term));
  return specific.length > 0 ? specific : matches;
}

function subjectWordsIn(
  entry: SearchEntry,
  { topics }: EntryParts,
  subject: readonly KeywordMatches[],
): readonly SubjectWord[] {
  return subject.map(({ keyword, importance, byEntry }) => {
    const matches = byEntry.get(entry) ?? [];
    const isTopic = matches.some(({ phrase }) => topics.some((topic) => hasPhrase(topic, phrase)));
    return {
      term: keyword.term,
      importance,
      isRare: byEntry.size <= RARE_WORD_ENTRIES_MAX,
      isMatched: matches.length > 0,
      isMisspelt: matches.some(({ kind }) => kind === 'correction'),
      isTopic,
    };
  });
}

function matchKeyword(keyword: Keyword, index: PhraseIndex): KeywordMatches {
  const { term, weight: keywordWeight, expansions } = keyword;
  const rarity = index.rarityOfTerm(term);
  const singleWords = expansions.filter(({ span }) => span === 1);
  const sharedRarity = index.rarityOf(
    new Set(singleWords.flatMap(({ phrase }) => [...index.find(phrase).keys()])).size,
  );
  const byEntry = new Map<SearchEntry, readonly Match[]>();
  for (const expansion of expansions) {
    const found = index.find(expansion.phrase);
    // Neither a rare synonym nor a rare word for a common thing, such as “computer”, may outweigh the other keywords.
    const rarityMax = expansion.span === 1 ? (Math.min(rarity, index.rarityOf(found.size)) + sharedRarity) / 2 : rarity;
    const cappedRarity = Math.min(rarityMax, index.rarityOf(found.size) / Math.sqrt(expansion.span));
    const weight = keywordWeight * EXPANSION_WEIGHTS[expansion.kind] * cappedRarity * weightOf(expansion.phrase);
    for (const [entry, strength] of found)
      byEntry.set(entry, [...(byEntry.get(entry) ?? []), { score: weight * strength, ...expansion }]);
  }
  return { keyword, importance: keywordWeight * ((rarity + sharedRarity) / 2) * weightOf([term]), byEntry };
}

function weightOf(phrase: readonly string[]): number {
  return phrase.every(isVague) ? VAGUE_WEIGHT : 1;
}

function kindWeightOf({ level, names }: SearchEntry, wantsDefinition: boolean): number {
  return (level ? LEVEL_WEIGHTS[level] : 1) * (names && !wantsDefinition ? DEFINITION_WEIGHT : 1);
}

function hitOf<Entry extends SearchEntry>(
  entry: Entry,
  { headings, passages }: EntryParts,
  allMatches: readonly KeywordMatches[],
  index: PhraseIndex,
): Omit<SearchHit<Entry>, 'coverage' | 'isAnswer'> {
  const keywords = allMatches.map(({ importance, byEntry }) => ({ importance, matches: byEntry.get(entry) ?? [] }));
  const terms = keywords.flatMap(({ matches }) => matches.flatMap(({ phrase }) => phrase));
  const shareOfQuery = (valueOf: (match: Match) => number): number =>
    sum(keywords.map(({ importance, matches }) => importance * Math.max(0, ...matches.map(valueOf)))) /
    sum(keywords.map(({ importance }) => importance));
  const shareIn = (part: readonly string[]): number =>
    shareOfQuery(({ phrase, kind }) => (hasPhrase(part, phrase) ? EXPANSION_WEIGHTS[kind] : 0));
  const importanceOf = (part: readonly string[]): number =>
    sum(part.map((term) => index.rarityOfTerm(term) * weightOf([term])));
  const matchedShareOf = (heading: readonly string[]): number =>
    heading.length === 0 ? 0 : importanceOf(heading.filter((term) => terms.includes(term))) / importanceOf(heading);

  const wordScore = sum(keywords.map(({ matches }) => Math.max(0, ...matches.map(({ score }) => score))));
  const passageFit = Math.max(...passages.map(shareIn));
  const headingFit = Math.max(...headings.map((heading) => shareIn(heading) * matchedShareOf(heading)));
  return {
    entry,
    score: wordScore * (1 + PASSAGE_BONUS * passageFit) * (1 + HEADING_BONUS * headingFit),
    terms,
    hasAllWords: keywords.every(({ matches }) => matches.some(({ kind }) => kind === 'word' || kind === 'completion')),
  };
}

/** Ranks the entries that the query names first, because a common word such as “term” gives its definition a low score. */
function createNameRanking(query: string, keywords: readonly Keyword[] | undefined): (entry: SearchEntry) => number {
  const key = keyOf(query);
  const isLong = wordsOf(query).length >= TITLE_START_WORDS_MIN;
  const subject = keywords
    ?.flatMap(({ term, expansions }) => expansions.find(({ kind }) => kind === 'correction')?.phrase ?? term)
    .join();
  return ({ title, names = [] }) => {
    const [keys, subjects] = [names.map(keyOf), names.map((name) => termsOf(name).join())];
    const tiers = [
      keys[0] === key,
      keys.includes(key) && keyOf(title).includes(key),
      keys.includes(key),
      keyOf(title) === key,
      isLong && keyOf(title).startsWith(key),
      subject !== undefined && subjects[0] === subject,
      subject !== undefined && subjects.includes(subject),
    ];
    return [...tiers, true].indexOf(true);
  };
}

const MATCHED_SHARE_MIN = 1 / 2;
/** With less of the subject among its topics, an entry only mentions it in passing. */
const TOPIC_SHARE_MIN = 1 / 3;

/** How one entry matches one word of the query's subject. */
export interface SubjectWord {
  readonly term: string;
  readonly importance: number;
  /** Whether few entries have it or a synonym. */
  readonly isRare: boolean;
  readonly isMatched: boolean;
  /** Whether it is matched only after a correction of its spelling. */
  readonly isMisspelt: boolean;
  /** Whether it is in the entry's title, names, everyday questions or place. */
  readonly isTopic: boolean;
}

/** The share of the subject that the entry matches, from 0 to 1. Misspelt words don't count. */
function coverageOf(subject: readonly SubjectWord[]): number {
  return shareOf(subject, ({ isMatched, isMisspelt }) => isMatched && !isMisspelt);
}

/** Returns a test of whether an entry answers the query, given how it matches the query's subject. */
function createAnswerTest(query: string): (subject: readonly SubjectWord[]) => boolean {
  const [isName, isSentence] = [asksWhatNameMeans(query), isQuestion(query)];
  return (subject) => {
    // A correction that no other word supports is only a suggestion.
    if (coverageOf(subject) === 0) return false;
    // One other word makes another name: two-phase locking is not two-phase commit.
    if (isName) return subject.length === 1 || (isAbout(subject) && subject.every(fitsName));
    // Bare keywords, such as `cassandra`, ask for any mention.
    return isAbout(subject) || (!isSentence && subject.every(({ isMatched }) => isMatched));
  };
}

function isAbout(subject: readonly SubjectWord[]): boolean {
  return (
    subject.every(({ isRare, isMatched }) => isMatched || !isRare) &&
    shareOf(subject, ({ isMatched }) => isMatched) >= MATCHED_SHARE_MIN &&
    shareOf(subject, ({ isTopic }) => isTopic) >= TOPIC_SHARE_MIN
  );
}

function fitsName({ term, isTopic }: SubjectWord): boolean {
  return isTopic || isProtocol(term);
}

function shareOf(subject: readonly SubjectWord[], counts: (word: SubjectWord) => boolean): number {
  const importanceOf = (words: readonly SubjectWord[]): number => sum(words.map(({ importance }) => importance));
  return importanceOf(subject.filter(counts)) / importanceOf(subject);
}
