import type { Rule } from '../../harness/trace/checker.ts';
import { entryNames, type Concept } from './glossary.ts';
import { createSearch } from './search/create-search.ts';
import { isQuestion, subjectOf } from './search/is-question.ts';
import { correctTypo } from '../../base/text/typos.ts';
import { keyOf, wordsOf } from './search/words.ts';

const CONJUNCTION = / (?:and|or|vs\.?|versus) /i;

/** Finds the concepts that the query names, as `safety and liveness` names two. Returns a message if there is none. */
export function searchGlossary(query: string, concepts: readonly Concept[]): readonly Concept[] | string {
  const subject = subjectOf(query);
  const whole = findNamed(subject, concepts);
  if (whole.length > 0) return whole;
  const parts = subject.split(CONJUNCTION).map((part) => findNamed(part, concepts));
  if (parts.every(({ length }) => length > 0)) return unique(parts.flat());
  return notFoundMessage(query, concepts);
}

/** Whether the query is a sentence that merely shares words with the names of the concepts that it found. */
export function isGlossaryGuess(query: string, found: readonly Concept[]): boolean {
  const parts = subjectOf(query).split(CONJUNCTION);
  const names = found.flatMap((concept) => [
    concept.term,
    ...entryNames(concept),
    ...concept.rules.flatMap(citationsOf),
  ]);
  return parts.some((part) => isQuestion(part) && !names.some((name) => keyOf(name).includes(keyOf(part))));
}

/** Finds concepts by a name, or by the id or name of a rule. A whole name wins over part of one. */
function findNamed(query: string, concepts: readonly Concept[]): readonly Concept[] {
  const key = keyOf(query);
  const byName = (matches: (name: string) => boolean): readonly Concept[] =>
    concepts.filter((concept) => [concept.term, ...entryNames(concept)].some(matches));
  // A concept that is found through a rule lists only that rule.
  const byRule = (matches: (rule: Rule) => boolean): readonly Concept[] =>
    concepts
      .map((concept) => ({ ...concept, rules: concept.rules.filter(matches) }))
      .filter(({ rules }) => rules.length > 0);

  const named = byName((name) => ignoreSpelling(keyOf(name)) === ignoreSpelling(key));
  const cited = byRule((rule) => citationsOf(rule).some((citation) => keyOf(citation) === key));
  // Many ids are ordinary words: `LOCK` asks for the rule, and `lock` for everything about locks.
  if (query === query.toUpperCase() && cited.length > 0) return unique([...cited, ...named]);
  if (named.length > 0) return unique([...named, ...cited]);
  const names = withAllWords(
    query,
    concepts.flatMap(({ term, also }) => [term, ...also]),
  );
  const found = unique([...byName((name) => names.includes(name)), ...cited]);
  // One word of a rule's name, such as `each`, says too little.
  if (found.length > 0 || wordsOf(query).length < 2) return found;
  return byRule(({ name }) => keyOf(name).includes(key));
}

function withAllWords(query: string, names: readonly string[]): readonly string[] {
  const { hits } = createSearch(names.map((title) => ({ title })))(query);
  return hits.filter(({ hasAllWords }) => hasAllWords).map(({ entry }) => entry.title);
}

/** The forms in which a learner may copy a rule from a report. */
function citationsOf({ id, name, statement, source }: Rule): readonly string[] {
  const texts = statement === undefined ? [name] : [name, statement, `${name} ${statement}`];
  return [id, ...texts.flatMap((text) => [text, `${text} ${id}`, `${text} ${id} ${source}`, `${text} ${source}`])];
}

/** Drops a plural s, and treats `-isation` and `-isable` like `-ization` and `-izable`. */
function ignoreSpelling(key: string): string {
  return key.replace(/(?<=.{3})s$/, '').replaceAll('isa', 'iza');
}

function unique(concepts: readonly Concept[]): readonly Concept[] {
  return concepts.filter(({ term }, i) => concepts.findIndex((other) => other.term === term) === i);
}

function notFoundMessage(query: string, concepts: readonly Concept[]): string {
  const suggestion = correctTypo(query, [
    ...concepts.flatMap(entryNames),
    ...concepts.flatMap(({ ruleIds }) => ruleIds),
  ]);
  return `There is no concept \`${query}\`. ${suggestion === null ? '`npx grade concepts` lists them all.' : `Did you mean \`${suggestion}\`?`}`;
}
