import type { Advice } from '../../diagnosis/advice.ts';
import type { Mistake } from '../../diagnosis/mistake.ts';
import type { Cause } from '../../results/model.ts';
import { withLine } from './with-line.ts';

/** Three increasingly specific hints for one mistake. */
export interface HintSequence {
  /** Identifies the sequence. Hints restart at the first level when the id changes. */
  readonly id: string;
  readonly hints: readonly [question: string, rule: string, fix: string];
  /** Extra paragraphs shown when the last hint is requested again. */
  readonly more: readonly string[];
  /** Paragraphs shown before the hints (and `below`, after them) when all levels are printed together. */
  readonly above: readonly string[];
  readonly below: readonly string[];
}

type MistakeAdvice = Extract<Advice, { kind: 'mistake' }>;
type CauseAdvice = Extract<Advice, { kind: 'cause' }>;

/** Builds the hints for a catalogued mistake. The first hint names the function at fault, if known. */
export function hintsForMistake(
  mistake: Omit<Mistake, 'signals'>,
  { diagnosis, others }: MistakeAdvice,
  cause?: Cause,
): HintSequence {
  const {
    id,
    title,
    hints: [question, rule, fix],
    symptom,
    why,
    source,
  } = mistake;
  const alternatives =
    others.length === 0
      ? []
      : [`If it isn't that, it may be: ${others.map((other) => `${other.title} (${other.mistake})`).join('; ')}.`];
  return {
    id,
    hints: [cause ? `It goes wrong in ${withLine(cause.function, cause.line)}. ${question}` : question, rule, fix],
    more: [`In short: ${mistake.fix}`, ...alternatives],
    above: [
      `Most likely: ${title} (${id})`,
      `What points to it: ${diagnosis.signs.map(({ says, line }) => withLine(says, line)).join('; ')}.`,
    ],
    below: [
      `What is seen: ${symptom}`,
      `Why it happens: ${why}`,
      `The fix: ${mistake.fix}`,
      `Source: ${source}`,
      ...alternatives,
    ],
  };
}

/** Builds generic hints for a function at fault that matches no catalogued mistake. */
export function hintsForCause({ cause, test, failure }: CauseAdvice): HintSequence {
  const { function: name, line, event, did, should } = cause;
  const when = event === undefined ? 'in the failing test' : `when this comes: ${event}`;
  const { rule } = failure;
  const source = rule ? `${rule.name} (${rule.id}), ${rule.source}` : test.source;
  const difference =
    did === undefined || should === undefined
      ? `With the reference in place of ${name}, everything goes right. Go through it line by line with the example of the report.`
      : `There, yours does this: ${did}. A correct one does this: ${should}.`;
  return {
    id: `cause ${name}`,
    hints: [
      `It goes wrong in ${withLine(name, line)}, ${when}. Before you look at the code: what should have changed after that, on the server and on its disk, and what should it have sent?`,
      `The rule that breaks is ${source}. ${failure.summary}`,
      difference,
    ],
    more: [],
    above: [`It goes wrong in ${withLine(name, line)}. Which of the common mistakes it is, if any, can't be told.`],
    below: [],
  };
}
