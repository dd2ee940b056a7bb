import { isComparing, isStopWord, searchWordsOf, stemOf, termsOf } from './terms.ts';

/** What a question asks for. Two questions with the same words but different kinds have different answers. */
export type QuestionKind = 'design' | 'comparison' | 'reason' | 'amount' | 'other';

const DESIGN_OPENING =
  /^\W*(?:(?:system design|design question)\W+(?:design )?|(?:(?:how (?:would|do|should|can) (?:you|i|we)|how to|can you|please|let['’]?s) )?(?:design |architect |(?:build|implement|create) (?=an? |distributed )))/i;

const KINDS: readonly (readonly [QuestionKind, RegExp])[] = [
  ['design', DESIGN_OPENING],
  ['comparison', /\b(?:vs|versus|diff|differs?|differences?|different (?:from|to|than)|compared?|comparison)\b/i],
  ['reason', /\bwhy\b|\bhow come\b|\bthe (?:point|purpose|reason) (?:of|for)\b/i],
  ['amount', /\bhow (?:many|much|large|big)\b/i],
];

export function questionKindOf(text: string): QuestionKind {
  return KINDS.find(([, pattern]) => pattern.test(text))?.[0] ?? 'other';
}

/** Words a request for a design as the cards do, so that `how would you build a lock` is `design a lock`. */
export function withDesignOpening(query: string): string {
  return query.replace(DESIGN_OPENING, 'design ');
}

const POLITE_OPENING = /^(?:(?:can|could) you |please )*(?:explain (?=how|what))?/;
/** Each captures the name in a question that asks what something is. */
const NAME_FRAMES = [
  /^how (?:does |do )?(.+) works?$/,
  /^what (?:does|do) (.+) (?:mean|do)$/,
  /^(?:what is meant by|what is|what are|what s|whats|define|explain|describe|tell me about|meaning of) (.+?)(?: (?:used )?for)?$/,
];
/** Each captures a thing whose purpose is asked for. Its definition says that, but so may other entries. */
const PURPOSE_FRAMES = [
  /^why (?:do|does|would) \S+ (?:need|use|have|require) (.+)$/,
  /^why (?:is|are) (.+) (?:needed|necessary|important|required|used|useful)$/,
  /^what (?:is|s) the (?:point|purpose|role|job) of (.+)$/,
];
const SETTING = / in (?:an? |the )?\S+(?: \S+)?$/;
const ARTICLE = /^(?:an?|the) /;
/** Ends the name of what is to be designed. Its requirements follow. */
const REQUIREMENTS = /^(?:like|across|using|over|without|among|similar|based|shared|used)$/;

/** The name that a whole question is about. */
export interface AskedName {
  readonly terms: readonly string[];
  /** Whether the words may describe a thing instead of naming it, as in `what is the best timeout`. */
  readonly mayBeDescription: boolean;
}

/** Finds the name in `what is a read index`, `how does gossip work in Tendermint` or `design a lock for many clients`. */
export function askedNameOf(query: string): AskedName | undefined {
  if (questionKindOf(query) === 'design') {
    const words = searchWordsOf(query.replace(DESIGN_OPENING, '')).join(' ').replace(ARTICLE, '').split(' ');
    const end = words.findIndex((word, i) => isStopWord(word) || (i > 0 && REQUIREMENTS.test(word)));
    return nameOf(end < 0 ? words : words.slice(0, end), false);
  }
  const text = searchWordsOf(query).join(' ').replace(POLITE_OPENING, '').replace(SETTING, '');
  const captureOf = (frames: readonly RegExp[]): string | undefined =>
    frames.flatMap((frame) => frame.exec(text)?.[1] ?? [])[0];
  const purposeOf = captureOf(PURPOSE_FRAMES);
  if (purposeOf !== undefined) return nameOf(purposeOf.replace(ARTICLE, '').split(' '), true);
  const name = captureOf(NAME_FRAMES);
  if (name === undefined) return undefined;
  return nameOf(name.replace(ARTICLE, '').split(' '), name.startsWith('the ') && !text.startsWith('how '));
}

const BETWEEN_SIDES = /\b(?:and|or|vs|versus|from|to|than|with)\b|,/i;

/** Returns the terms of each thing that a comparison names, and nothing for another query. */
export function comparedNamesOf(query: string): readonly (readonly string[])[] {
  if (questionKindOf(query) !== 'comparison') return [];
  return query
    .split(BETWEEN_SIDES)
    .map((side) => termsOf(side).filter((term) => !isComparing(term)))
    .filter(({ length }) => length > 0);
}

function nameOf(words: readonly string[], mayBeDescription: boolean): AskedName | undefined {
  const isName = words.length > 0 && !words.some((word) => word === '' || isStopWord(word));
  return isName ? { terms: words.map(stemOf), mayBeDescription } : undefined;
}
