import { formatList } from '../../../base/text/grammar.ts';
import { correctTypo } from '../../../base/text/typos.ts';
import { isEqual } from '../../../harness/kernel/plain.ts';
import type { QuizOutcome } from '../../progress/weak-spots.ts';
import type { Answer, AnswerForm, QuizQuestion, Study, Witness } from './question.ts';

export interface Feedback {
  readonly isCorrect: boolean;
  /** Such as `Not quite. The answer is S1 and S3.` */
  readonly verdict: string;
  readonly witnesses: readonly Witness[];
  /** Set if exactly one known misconception leads to the learner's answer. */
  readonly misconception: string | undefined;
  /** What to record. After a wrong answer, it has the lesson on which the mistake rests. */
  readonly outcome: QuizOutcome;
}

/** Checks an answer, or explains a skipped question if `answer` is null. */
export function checkAnswer(question: QuizQuestion, answer: Answer | null): Feedback {
  const { key, form, witnesses, misconceptions, study, change } = question;
  const isCorrect = isEqual(answer, key);
  const opening = isCorrect ? 'Correct.' : answer ? 'Not quite.' : 'Skipped.';
  const verdict = `${opening} The answer is: ${formatAnswer(form, key)}.`;
  const outcomeFor = (subject: Study): QuizOutcome => ({
    ...subject,
    isCorrect,
    ...(change !== undefined && { change }),
  });
  if (isCorrect || !answer)
    return { isCorrect, verdict, witnesses, misconception: undefined, outcome: outcomeFor(study) };
  const matching = misconceptions.filter((one) => isEqual(one.answer, answer));
  const misconception = matching.length === 1 ? matching[0] : undefined;
  const missed = witnesses.filter(
    ({ option }) => option === undefined || key.includes(option) !== answer.includes(option),
  );
  // A witness that refutes a chosen option names the rule that the learner overlooked.
  const decisive = missed.find(({ option }) => option !== undefined && answer.includes(option)) ?? missed[0];
  return {
    isCorrect,
    verdict,
    witnesses: missed,
    misconception: misconception?.text,
    outcome: outcomeFor(misconception?.study ?? decisive?.study ?? study),
  };
}

export function formatAnswer(form: AnswerForm, answer: Answer): string {
  const unit = form.kind === 'number' && form.unit !== undefined ? ` ${form.unit}` : '';
  return answer.length === 0 ? 'none' : formatList(answer) + unit;
}

/** Says which answers the form accepts. */
export function describeForm(form: AnswerForm): string {
  switch (form.kind) {
    case 'number':
      return `Answer with a whole number${form.max === undefined ? '' : ` from 0 to ${form.max}`}.`;
    case 'one':
      return `Answer with one of: ${form.options.join(', ')}.`;
    case 'several':
      return `List all that apply, or answer "none": ${form.options.join(', ')}.`;
  }
}

// Only words that can't change an answer's meaning are dropped. Any other word, such as "not", makes it unreadable.

const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ');
const FILLER = /\b(?:i think|the|answer|its?|is|are|only|just|exactly|of (?:them|these|those)|breaks?|locked on)\b/g;
const NOUN =
  /\b(?:(?:server|node|replica|voter|vote|validator|cluster|site|zone|value|request|proposal|number|slot|failure|fault|lock)s?|voting|byzantine|faulty|sequence|seq|index|entry|entries|crash(?:es)?)\b/g;
/** Such as `2 servers` or `a site`, which name neither S2 nor site A. */
const COUNT = new RegExp(`\\b(?:a|\\d+) (?:of |${NOUN.source}(?! \\w\\b))`);
const NUMBER_OPENING =
  /^(?:[a-z]+ ?=|up ?to(?: and including)?|first|until|through|at most|max(?:imum)?|after|(?:a )?quorum(?: size)?(?: of)?) ?/;
const ROUND_OF_VALUE = /(?<=\b[a-z]) \(?(?:from|in|since) round \d\)?/g;
/** A short word is too close to others to be corrected, as `nine` is to `none`. */
const SHORT_WORD_LENGTH_MAX = 4;
const NONE = /^(?:none|neither|nothing|nobody|no[ -]one|unlocked|not locked|nil(?:[ ,]+nil)*)$/;
const ALL = /^(?:all|every|everyone|any)(?: (?:but|except(?: for)?) (.+))?$/;

/** Returns null unless the text has exactly one reading as an answer. */
export function parseAnswer(form: AnswerForm, text: string): Answer | null {
  const typed = text
    .normalize('NFKC')
    .trim()
    .toLowerCase()
    .replaceAll(/["'‘’“”`]|[.!?]+$/g, '');
  if (form.kind !== 'number' && COUNT.test(typed)) return null;
  const essence = typed
    .replace(new RegExp(`^no ${NOUN.source}`), 'none')
    .replace(/^unsafe$/, 'safety')
    .replaceAll(ROUND_OF_VALUE, '')
    .replaceAll(FILLER, ' ')
    .replaceAll(NOUN, (noun) => (form.kind === 'number' && form.unit !== undefined ? noun : ' '))
    .replaceAll(/[\s()[\]{}#]+|(?<!\w):/g, ' ')
    .trim();
  if (form.kind === 'number') return parseNumber(form, essence);
  const { kind, options } = form;
  const chosen = parseOptions(options, essence) ?? parseMisspelt(options, essence);
  return kind === 'several' || chosen?.length === 1 ? chosen : null;
}

/** Corrects only one word of the same length, so that neither `safe` nor `no safety` becomes `safety`. */
function parseMisspelt(options: readonly string[], text: string): Answer | null {
  const option = correctTypo(
    text,
    options.filter(({ length }) => length > SHORT_WORD_LENGTH_MAX && length === text.length),
  );
  return option === null ? null : [option];
}

function parseNumber({ max = Infinity, unit }: Extract<AnswerForm, { kind: 'number' }>, text: string): Answer | null {
  if (NONE.test(text)) return unit === undefined ? ['0'] : null;
  const quantity = text
    .replace(NUMBER_OPENING, (opening) => (opening.startsWith('after') && unit === undefined ? opening : ''))
    .replace(/(?:millisecond|msec)s?$/, 'ms')
    .replace(/^[a-z]+/, (word) => (NUMBER_WORDS.includes(word) ? String(NUMBER_WORDS.indexOf(word)) : word));
  const [, digits, typedUnit = unit] = /^(\d{1,9}) ?([a-z]+)?$/.exec(quantity) ?? [];
  return Number(digits) <= max && typedUnit === unit ? [String(Number(digits))] : null;
}

function parseOptions(options: readonly string[], text: string): Answer | null {
  if (NONE.test(text)) return options.filter((option) => NONE.test(option));
  if (text === 'both') return options.length === 2 ? options : null;
  const [all, exceptions] = ALL.exec(text) ?? [];
  if (all !== undefined) {
    const excluded = exceptions === undefined ? [] : parseOptions(options, exceptions);
    return excluded && options.filter((option) => !excluded.includes(option));
  }
  const items = text
    .replaceAll(/ ?(?:[-–]|\.\.|\bto\b|\bthrough\b) ?/g, '-')
    .split(/[ ,;&+/]+/)
    .filter((word) => !['', 'and', 'or', 'either', 'both', 'nil'].includes(word))
    .map((word) => parseItem(options, word));
  if (items.length === 0 || items.includes(null)) return null;
  return options.filter((option) => items.flat().includes(option));
}

/** Reads one option, a range such as `s2-s4`, or names without spaces, such as `bc`. */
function parseItem(options: readonly string[], word: string): Answer | null {
  // A server may be named by its number alone.
  const indexOf = (name: string): number =>
    options.findIndex((option) => option.toLowerCase() === name || option === `S${name}`);
  if (word.includes('-')) {
    const [first = -1, last = -1, ...rest] = word.split('-').map(indexOf);
    return first >= 0 && first < last && rest.length === 0 ? options.slice(first, last + 1) : null;
  }
  const indexes = (indexOf(word) >= 0 ? [word] : word.split(/(?=[a-z])/)).map(indexOf);
  const named = options.filter((_, i) => indexes.includes(i));
  return named.length === indexes.length ? named : null;
}
