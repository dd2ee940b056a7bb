import { sum } from '../../../base/arithmetic.ts';
import { isQuestion } from './is-question.ts';
import type { KeywordMatches, Match } from './keyword-matches.ts';
import { askedNameOf, comparedNamesOf, questionKindOf } from './question-kind.ts';
import { hasPhrase, type EntryParts, type SearchEntry } from './search-entry.ts';
import { isCategory, isDefaultSetting, isProduct, isProtocol, isQuality, isVague, shortFormsOf } from './terms.ts';

const RARE_WORD_ENTRIES_MAX = 12;
const MATCHED_SHARE_MIN = 1 / 2;
/** With less of the subject among its topics, an entry only mentions it in passing. */
const TOPIC_SHARE_MIN = 1 / 3;
/** The same, for an entry that has every word of the subject. */
const COMPLETE_TOPIC_SHARE_MIN = 1 / 5;
/** With this much of the subject among its topics, an entry may lack a rare word. */
const DOMINANT_TOPIC_SHARE_MIN = 2 / 3;
/** A text that repeats a word is about it, even if no heading says so. */
const MENTIONS_MIN = 2;

export interface AnswerTest {
  /** Whether the entry answers the query, and doesn't merely share words with it. */
  readonly answers: (entry: SearchEntry, parts: EntryParts) => boolean;
  /** The words of the subject that no entry has. If there are any, nothing answers the query. */
  readonly unknownWords: readonly string[];
}

/** How one entry matches one word of the query's subject. */
interface SubjectWord {
  readonly term: string;
  readonly importance: number;
  /** Whether few entries have it or a synonym. */
  readonly isRare: boolean;
  /** Whether few entries have the word itself. */
  readonly isRarelyWritten: boolean;
  readonly isMisspelt: boolean;
  readonly matches: readonly Match[];
}

type WordsTest = (words: readonly SubjectWord[], parts: EntryParts) => boolean;

export function createAnswerTest(
  query: string,
  subject: readonly KeywordMatches[],
  properNames: ReadonlySet<string>,
): AnswerTest {
  const name = askedNameOf(query);
  const isDesign = questionKindOf(query) === 'design';
  // The requirements of a design are the candidate's to discuss, so a card need not mention them.
  const designed = subject.filter(
    ({ keyword: { term } }) => isDesign && name?.terms.includes(term) && !isQuality(term) && !isCategory(term),
  );
  const required = designed.length > 0 ? designed : subject;
  const unknownWords = [
    ...new Set(required.flatMap(({ keyword }) => (keyword.isUnknown && !isCategory(keyword.term) ? keyword.word : []))),
  ];
  const fitsQuestion = createQuestionTest(query, properNames);
  const fits: WordsTest = (words, parts) => {
    if (!name) return fitsQuestion(words, parts);
    if (designed.length > 0) return isDesignOf(words, parts) || defines(name.terms, parts);
    if (isDesign) return parts.title.kind === 'design' && isAbout(words, parts);
    return explainsName(name.terms, words, parts) || (name.mayBeDescription && fitsQuestion(words, parts));
  };
  return {
    answers: (entry, parts) => unknownWords.length === 0 && fits(wordsIn(entry, required), parts),
    unknownWords,
  };
}

/** The test for a query that doesn't ask about one name. */
function createQuestionTest(query: string, properNames: ReadonlySet<string>): WordsTest {
  const [isSentence, compared] = [isQuestion(query), comparedNamesOf(query)];
  return (words, parts) => {
    // A correction that nothing else supports is only a suggestion.
    if (words.every((word) => word.isMisspelt || !isMatched(word))) return false;
    const { title, names, questions, passages } = parts;
    const headings = [title.terms, ...names];
    const sides = compared
      .map((side) => words.filter(({ term }) => side.includes(term)))
      .filter(({ length }) => length > 0);
    if (sides.length > 1)
      return compared.some((side) => defines(side, parts))
        ? hasRareWords(words)
        : sides.every((side) => isAbout(side, parts));
    const isSaid = passages.some((passage) => hasAll(passage, words.map(withoutSynonyms)));
    // An entry that cites Postgres as an example doesn't answer every question about Postgres.
    const isExample = (word: SubjectWord): boolean =>
      properNames.has(word.term) &&
      !isProtocol(word.term) &&
      !isProduct(word.term) &&
      word.isRarelyWritten &&
      !headings.some((heading) => has(heading, word));
    if (words.some(isExample))
      return isSaid || (isSentence && questions.some(({ terms }) => isRewordedBy(terms, words)));
    // Bare keywords, such as `fsync latency`, ask for any mention.
    return isSentence ? isAbout(words, parts) : isSaid || (isAbout(words, parts) && isTogether(words, parts));
  };
}

/** Whether the question has all the words, and they are at least half of it. */
function isRewordedBy(question: readonly string[], words: readonly SubjectWord[]): boolean {
  return hasAll(question, words) && 2 * words.length >= question.filter((term) => !isVague(term)).length;
}

/** Two keywords are usually one name, so they must stand close together. */
function isTogether(words: readonly SubjectWord[], { title, questions, names, passages }: EntryParts): boolean {
  const texts = [...passages, ...names, ...questions.map(({ terms }) => [...title.terms, ...terms])];
  return words.length > 2 || texts.some((terms) => hasAll(terms, words));
}

/** The query's other words are the name's setting, as in `what is a round in Tendermint`. */
function explainsName(name: readonly string[], words: readonly SubjectWord[], parts: EntryParts): boolean {
  const inName = words.filter(({ term }) => name.includes(term));
  const setting = words.filter((word) => !inName.includes(word));
  return (
    (defines(name, parts) || (inName.length > 0 && explains(inName, parts))) &&
    setting.every((word) => isMatched(word) || isDefaultSetting(word.term) || isProduct(word.term))
  );
}

/** The share of the subject that the entry matches, from 0 to 1. Misspelt words don't count. */
export function coverageOf(entry: SearchEntry, subject: readonly KeywordMatches[]): number {
  return shareOf(wordsIn(entry, subject), (word) => isMatched(word) && !word.isMisspelt);
}

function wordsIn(entry: SearchEntry, subject: readonly KeywordMatches[]): readonly SubjectWord[] {
  return subject.map(({ keyword: { term, isMisspelt }, importance, literalCount, byEntry }) => ({
    term,
    importance,
    isRare: byEntry.size <= RARE_WORD_ENTRIES_MAX,
    isRarelyWritten: literalCount <= RARE_WORD_ENTRIES_MAX,
    isMisspelt,
    matches: byEntry.get(entry) ?? [],
  }));
}

function isDesignOf(words: readonly SubjectWord[], parts: EntryParts): boolean {
  const designs = [parts.title, ...parts.questions].filter(({ kind }) => kind === 'design');
  return designs.some(({ terms }) => hasAll(terms, words.map(withoutSynonyms))) || hasHeadingOfOnly(words, parts);
}

/** A noun may follow the defined name if the text has it too, as in `a partially synchronous network`. */
function defines(name: readonly string[], { names, body }: EntryParts): boolean {
  const forms = [
    ...shortFormsOf(name),
    ...(name.length > 1 && body.includes(name.at(-1) ?? '') ? [name.slice(0, -1)] : []),
  ];
  return forms.some((form) => names.some((defined) => defined.join() === form.join()));
}

/** One heading must have the whole name, because one other word makes another: two-phase locking is not two-phase commit. */
function explains(name: readonly SubjectWord[], parts: EntryParts): boolean {
  const specific = name.filter(({ term }) => !isProtocol(term) && !isDefaultSetting(term));
  const words = specific.length > 0 ? specific : name;
  const literal = words.map(withoutSynonyms);
  const isRepeated = words.length === 1 && parts.body.filter((term) => term === words[0]?.term).length >= MENTIONS_MIN;
  return (
    [parts.title.terms, ...parts.names].some((heading) => hasAll(heading, literal)) ||
    hasHeadingOfOnly(words, parts) ||
    isRepeated
  );
}

/** Whether a heading has these words or their synonyms, and asks nothing more about them. */
function hasHeadingOfOnly(words: readonly SubjectWord[], { title, questions, names }: EntryParts): boolean {
  const matched = words.flatMap(({ matches }) => matches.flatMap(({ phrase }) => phrase));
  return [title.terms, ...questions.map(({ terms }) => terms), ...names].some(
    (heading) =>
      hasAll(heading, words) && heading.every((term) => matched.includes(term) || isVague(term) || isProtocol(term)),
  );
}

function isAbout(words: readonly SubjectWord[], { title, questions, names, place }: EntryParts): boolean {
  const topics = [title.terms, ...questions.map(({ terms }) => terms), ...names, place];
  const topicShare = shareOf(words, (word) => topics.some((topic) => has(topic, word)));
  return (
    (hasRareWords(words) || topicShare >= DOMINANT_TOPIC_SHARE_MIN) &&
    shareOf(words, isMatched) >= MATCHED_SHARE_MIN &&
    topicShare >= (words.map(withoutSynonyms).every(isMatched) ? COMPLETE_TOPIC_SHARE_MIN : TOPIC_SHARE_MIN)
  );
}

function hasRareWords(words: readonly SubjectWord[]): boolean {
  return words.every((word) => isMatched(word) || !word.isRare);
}

function withoutSynonyms(word: SubjectWord): SubjectWord {
  return { ...word, matches: word.matches.filter(({ kind }) => kind !== 'synonym') };
}

function hasAll(terms: readonly string[], words: readonly SubjectWord[]): boolean {
  return words.every((word) => has(terms, word));
}

function has(terms: readonly string[], { matches }: SubjectWord): boolean {
  return matches.some(({ phrase }) => hasPhrase(terms, phrase));
}

function isMatched({ matches }: SubjectWord): boolean {
  return matches.length > 0;
}

function shareOf(words: readonly SubjectWord[], counts: (word: SubjectWord) => boolean): number {
  const importanceOf = (some: readonly SubjectWord[]): number => sum(some.map(({ importance }) => importance));
  return importanceOf(words.filter(counts)) / importanceOf(words);
}
