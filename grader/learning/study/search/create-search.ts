import { sum } from '../../../base/arithmetic.ts';
import { createAnswerTest, coverageOf } from './answer-test.ts';
import { asksForDefinition } from './is-question.ts';
import { EXPANSION_WEIGHTS, matchKeyword, weightOf, type KeywordMatches, type Match } from './keyword-matches.ts';
import { createNameRanking } from './name-ranking.ts';
import { parseQuery } from './parse-query.ts';
import { PhraseIndex } from './phrase-index.ts';
import { questionKindOf, type QuestionKind } from './question-kind.ts';
import {
  hasPhrase,
  partsOf,
  type EntryParts,
  type GlossaryNames,
  type Heading,
  type SearchEntry,
} from './search-entry.ts';
import { listSynonyms } from './synonyms.ts';
import { isComparing, isProtocol, isVague, stemOf } from './terms.ts';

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

/** For a passage that has the whole query. The same words say less if they are scattered over the entry. */
const PASSAGE_BONUS = 1;
/** For a heading that has the whole query, and no other words. */
const HEADING_BONUS = 1.5;
/** For a heading that has the whole query, and is the same kind of question. */
const SAME_KIND_BONUS = 0.8;
/** For a definition, if the query asks for something else. Definitions are short and full of the book's names. */
const DEFINITION_WEIGHT = 0.85;
/** For a design, if the query asks for something else. A design touches on many subjects. */
const DESIGN_WEIGHT = 0.8;
/** For an entry that names protocols, but none that the query names. */
const OTHER_PROTOCOL_WEIGHT = 0.6;
const LEVEL_WEIGHTS = { overview: 1.1, detail: 0.7 };
/** With this share of the best score, an answer comes before the hits that match only in part. */
const ANSWER_SCORE_SHARE_MIN = 0.65;

export function createSearch<Entry extends SearchEntry>(
  entries: readonly Entry[],
  glossary: GlossaryNames = [],
): Search<Entry> {
  const index = new PhraseIndex(entries);
  const synonyms = listSynonyms(glossary);
  const indexed = entries.map((entry) => ({ entry, parts: partsOf(entry) }));
  return (query) => {
    const { text, keywords } = parseQuery(query, index, synonyms);
    const matches = keywords.map((keyword) => matchKeyword(keyword, index));
    const kind = questionKindOf(text);
    const nameRankOf = createNameRanking(text, matches);
    const entryWeightOf = createEntryWeights(text, matches);
    const subject = subjectAmong(matches);
    const { answers, unknownWords } = createAnswerTest(text, subject, index.properNames);
    const ranked = indexed
      .filter(({ entry }) => matches.some(({ byEntry }) => byEntry.has(entry)))
      .map(({ entry, parts }) => {
        const hit = hitOf(entry, parts, matches, index, kind);
        const score = hit.score * entryWeightOf(entry, parts);
        return {
          hit: { ...hit, score, coverage: coverageOf(entry, subject), isAnswer: answers(entry, parts) },
          rank: nameRankOf(entry),
        };
      })
      .sort((a, b) => a.rank - b.rank || b.hit.score - a.hit.score)
      .map(({ hit }) => hit);
    return { hits: withAnswerFirst(ranked), unknownWords };
  };
}

function withAnswerFirst<Entry>(hits: readonly SearchHit<Entry>[]): readonly SearchHit<Entry>[] {
  const scoreMin = ANSWER_SCORE_SHARE_MIN * (hits[0]?.score ?? 0);
  const answer = hits.find(({ isAnswer, score }) => isAnswer && score >= scoreMin);
  return answer ? [answer, ...hits.filter((hit) => hit !== answer)] : hits;
}

/** Leaves out the vague words, unless the query has no others. A word that only resembles one may be the subject. */
function subjectAmong(matches: readonly KeywordMatches[]): readonly KeywordMatches[] {
  const specific = matches.filter(({ keyword: { term, isMisspelt, isUnknown } }) =>
    isComparing(term) ? isMisspelt && isUnknown : isMisspelt || !isVague(term),
  );
  return specific.length > 0 ? specific : matches;
}

/** Returns how well an entry suits the query, whatever words they share. */
function createEntryWeights(
  query: string,
  matches: readonly KeywordMatches[],
): (entry: SearchEntry, parts: EntryParts) => number {
  const wantsDefinition = asksForDefinition(query);
  const wantsDesign = matches.some(({ keyword }) => keyword.term === stemOf('design'));
  const isOneProtocol = (term: string): boolean => isProtocol(term) && term !== stemOf('consensus');
  const protocols = matches.filter(({ keyword }) => isOneProtocol(keyword.term));
  return (entry, { title, body }) => {
    const isOtherProtocol =
      protocols.length > 0 &&
      !protocols.some(({ byEntry }) => byEntry.has(entry)) &&
      [...title.terms, ...body].some(isOneProtocol);
    return (
      (entry.level ? LEVEL_WEIGHTS[entry.level] : 1) *
      (entry.names && !wantsDefinition ? DEFINITION_WEIGHT : 1) *
      (title.kind === 'design' && !wantsDesign ? DESIGN_WEIGHT : 1) *
      (isOtherProtocol ? OTHER_PROTOCOL_WEIGHT : 1)
    );
  };
}

function hitOf<Entry extends SearchEntry>(
  entry: Entry,
  { title, questions, passages }: EntryParts,
  allMatches: readonly KeywordMatches[],
  index: PhraseIndex,
  questionKind: QuestionKind,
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
  const passageFit = Math.max(...[...passages, ...questions.map((one) => [...title.terms, ...one.terms])].map(shareIn));
  const bonusOf = ({ terms: heading, kind }: Heading): number => {
    const isSameKind = kind === questionKind && kind !== 'other';
    const fit = shareIn(heading) * matchedShareOf(heading);
    return HEADING_BONUS * fit + (isSameKind ? SAME_KIND_BONUS * shareIn(heading) * Math.sqrt(fit) : 0);
  };
  return {
    entry,
    score: wordScore * (1 + PASSAGE_BONUS * passageFit) * (1 + Math.max(...[title, ...questions].map(bonusOf))),
    terms,
    hasAllWords: allMatches.every(
      ({ keyword, byEntry }) =>
        !keyword.isMisspelt && byEntry.get(entry)?.some(({ kind }) => kind !== 'synonym') === true,
    ),
  };
}
