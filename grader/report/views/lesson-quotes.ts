import { rankedLines } from '../../harness/localize/path/call-path.ts';
import type { WrongFact } from '../../harness/trace/wrong-fact.ts';
import type { FailedTestResult } from '../../results/counterexample.ts';
import type { TaskResult } from '../../results/model.ts';
import type { Passage, StepText } from '../../study/step-texts.ts';
import { titleOf } from '../../results/test-title.ts';
import { rarityIn, wordsOf } from './shared-words.ts';

/*
 * A lesson is prose, so its parts are matched to a failure by the words and names that they share. Rare ones count most.
 * A hint only quotes what is found, and never claims that the code breaks it.
 */

/** What a lesson says about a failure. */
export interface LessonQuotes {
  readonly step: number;
  /** The one or two requirements that fit best. */
  readonly requirements: readonly string[];
  /** The parts of the step's walkthrough that cover the failure. */
  readonly walkthrough: string | undefined;
}

type Query = ReadonlyMap<string, number>;

const WEIGHTS = {
  fact: 2.5,
  reason: 1.5,
  symptom: 1,
  function: 2,
  nearLine: 0.6,
  farLine: 0.4,
  requirement: 1.5,
} as const;
const NEAR_LINES = 3;
/**
 * How many times better a step must fit if it is not the failing one, or if its functions are not on the chain. In a
 * run, the faulty function may be one that did nothing.
 */
const MARGINS = { earlier: 2.25, offChainInRun: 1.6, offChainInExample: 4 } as const;
/** A passage that fits less than this share of the best one is left out. */
const PASSAGE_SHARE_MIN = 0.2;
const REQUIREMENT_SHARE_MIN = 0.65;
/** With these, a hint fits six lines of a terminal. */
const QUOTE_LENGTH_MAX = 385;
const REQUIREMENTS_LENGTH_MAX = 260;
/** A longer introduction of a list is used for matching, but is not quoted. */
const LEAD_IN_LENGTH_MAX = 80;
/** What lessons call the actions that a fact names. */
const ACTION_WORDS: Readonly<Record<string, string>> = { disk: 'persist save', timer: 'timer timeout' };

export function quoteLesson(
  texts: readonly StepText[],
  test: FailedTestResult,
  result: TaskResult,
): LessonQuotes | undefined {
  const rarity = rarityIn(texts.flatMap(({ requirements, passages }) => [...requirements, ...passages.map(contextOf)]));
  const fitOf = (text: string, query: Query): number => {
    const words = wordsOf(text);
    return words.reduce((sum, word) => sum + (query.get(word) ?? 0) * rarity(word), 0) / (words.length + 8) ** 0.3;
  };
  const query = queryOf(test, result);
  const fitOfStep = ({ step, requirements, passages }: StepText): number =>
    Math.max(0, ...[...requirements, ...passages.map(contextOf)].map((text) => fitOf(text, query))) /
    (isOnChain(step, test, result) ? 1 : MARGINS[test.failure.rows ? 'offChainInExample' : 'offChainInRun']) /
    (step === (result.blamedStep ?? test.step) ? 1 : MARGINS.earlier);
  const [chosen] = texts
    .filter(({ step }) => isInForce(step, test, result))
    .sort((a, b) => fitOfStep(b) - fitOfStep(a));
  if (!chosen) return undefined;
  const requirements = chooseRequirements(chosen.requirements, (text) => fitOf(text, query));
  const refined = withWords(query, requirements.join(' '), WEIGHTS.requirement);
  const walkthrough = quotePassages(chosen.passages, (passage) => fitOf(contextOf(passage), refined));
  return { step: chosen.step, requirements, walkthrough };
}

/** An earlier step's text counts if its functions are on the chain, and no step since has revised them. */
function isInForce(step: number, test: FailedTestResult, result: TaskResult): boolean {
  const current = result.blamedStep ?? test.step ?? 0;
  if (step >= current) return step === current;
  const { steps = [] } = result;
  const revised = steps.slice(step, current).flatMap(({ functions }) => functions);
  return isOnChain(step, test, result) && !steps[step - 1]?.functions.some((name) => revised.includes(name));
}

function isOnChain(step: number, { failure: { path } }: FailedTestResult, { steps = [] }: TaskResult): boolean {
  const functions = path?.excerpt.flatMap((call) => call.functions) ?? [];
  return steps[step - 1]?.functions.some((name) => functions.includes(name)) ?? false;
}

function queryOf(test: FailedTestResult, { cause }: TaskResult): Query {
  const { wrong, summary, purpose, during, got, expected, rule, rows, path } = test.failure;
  const sources: readonly (readonly [texts: readonly unknown[], weight: number])[] = [
    [namesIn(wrong), WEIGHTS.fact],
    [[summary, purpose], WEIGHTS.reason],
    [[during, got, expected, rows ? '' : titleOf(test), rows ? '' : rule?.name], WEIGHTS.symptom],
    [[cause?.function, ...(path?.excerpt.flatMap(({ functions }) => functions) ?? [])], WEIGHTS.function],
    [
      rankedLines(path)
        .slice(0, NEAR_LINES)
        .map(({ text }) => text),
      WEIGHTS.nearLine,
    ],
    [rankedLines(path).map(({ text }) => text), WEIGHTS.farLine],
  ];
  return sources.reduce<Query>((query, [texts, weight]) => withWords(query, texts.join(' '), weight), new Map());
}

function namesIn(fact: WrongFact | undefined): readonly unknown[] {
  if (!fact || fact.kind === 'throw') return [];
  if (!('action' in fact)) return [ACTION_WORDS[fact.kind], ...fact.path];
  const { kind, with: identity } = fact.action;
  return [ACTION_WORDS[kind] ?? kind, identity['type'], identity['name'], fact.kind === 'action' ? fact.field : ''];
}

function withWords(query: Query, text: string, weight: number): Query {
  return new Map([...query, ...wordsOf(text).map((word) => [word, (query.get(word) ?? 0) + weight] as const)]);
}

function contextOf({ leadIn = '', text }: Passage): string {
  return `${leadIn} ${text}`;
}

/** Returns the requirement that fits best, and the next one if it fits nearly as well and there is room. */
function chooseRequirements(all: readonly string[], fitOf: (text: string) => number): readonly string[] {
  const [first, second] = all.toSorted((a, b) => fitOf(b) - fitOf(a));
  if (first === undefined) return [];
  const takesSecond =
    second !== undefined &&
    fitOf(second) >= REQUIREMENT_SHARE_MIN * fitOf(first) &&
    first.length + second.length <= REQUIREMENTS_LENGTH_MAX;
  return all.filter((text) => text === first || (takesSecond && text === second));
}

/** Quotes the passages that fit best, as many as there is room for, in the walkthrough's order. */
function quotePassages(passages: readonly Passage[], fitOf: (passage: Passage) => number): string | undefined {
  const ranked = passages.map((passage) => ({ passage, fit: fitOf(passage) })).sort((a, b) => b.fit - a.fit);
  const chosen = new Set<Passage>();
  for (const { passage, fit } of ranked) {
    if (fit < PASSAGE_SHARE_MIN * (ranked[0]?.fit ?? 0)) break;
    chosen.add(passage);
    if (chosen.size > 1 && joinPassages(passages, chosen).length > QUOTE_LENGTH_MAX) chosen.delete(passage);
  }
  return joinPassages(passages, chosen) || undefined;
}

function joinPassages(all: readonly Passage[], chosen: ReadonlySet<Passage>): string {
  const ordered = all.filter((passage) => chosen.has(passage));
  return ordered
    .flatMap((passage, i) => {
      const { leadIn = '', text } = passage;
      const previous = ordered[i - 1];
      const isAfterGap = previous !== undefined && all[all.indexOf(passage) - 1] !== previous;
      const isLeadInNew = leadIn !== previous?.leadIn && leadIn.length <= LEAD_IN_LENGTH_MAX;
      return [isAfterGap && '…', isLeadInNew && leadIn, text];
    })
    .filter(Boolean)
    .join(' ');
}
