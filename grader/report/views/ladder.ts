import type { Advice } from '../../diagnosis/advice.ts';
import type { Mistake } from '../../diagnosis/mistake.ts';
import type { Cause } from '../../results/model.ts';
import { withLine } from './with-line.ts';

/** Three steps towards a mistake, each saying more than the one before; words for `hint-lines.ts`. */
export interface Ladder {
  /** Another one begins at its foot. */
  readonly id: string;
  readonly hints: readonly [question: string, rule: string, fix: string];
  /** What is added where the last step is asked for once more. */
  readonly more: readonly string[];
  /** What stands above all steps at once, and below. */
  readonly above: readonly string[];
  readonly below: readonly string[];
}

type MistakeAdvice = Extract<Advice, { kind: 'mistake' }>;
type CauseAdvice = Extract<Advice, { kind: 'cause' }>;

/** To a mistake that the workbook knows; where the function at fault was found too, the question is about it. */
export function ladderTo(words: Omit<Mistake, 'signals'>, { diagnosis, others }: MistakeAdvice, cause?: Cause): Ladder {
  const {
    id,
    title,
    hints: [question, rule, fix],
    symptom,
    why,
    source,
  } = words;
  const besides =
    others.length === 0
      ? []
      : [`If it isn't that, it may be: ${others.map((other) => `${other.title} (${other.mistake})`).join('; ')}.`];
  return {
    id,
    hints: [cause ? `It goes wrong in ${withLine(cause.function, cause.line)}. ${question}` : question, rule, fix],
    more: [`In short: ${words.fix}`, ...besides],
    above: [
      `Most likely: ${title} (${id})`,
      `What points to it: ${diagnosis.signs.map(({ says, line }) => withLine(says, line)).join('; ')}.`,
    ],
    below: [
      `What is seen: ${symptom}`,
      `Why it happens: ${why}`,
      `The fix: ${words.fix}`,
      `Source: ${source}`,
      ...besides,
    ],
  };
}

/** To the function at fault, where its mistake has no name. */
export function ladderFrom({ cause, test, failure }: CauseAdvice): Ladder {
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
