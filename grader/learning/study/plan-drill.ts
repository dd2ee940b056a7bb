import type { StudyHistory } from './history.ts';
import { coreFirst, shuffleQuestions } from './next-question.ts';
import type { Question } from './questions.ts';
import type { CardSelection } from './search/find-cards.ts';

export interface DrillPlan<Q extends Question> {
  /** In the order in which to ask them. */
  readonly questions: readonly Q[];
  /** The questions to ask first, whether or not they are due. */
  readonly required?: readonly Q[];
}

export interface DrillOptions {
  readonly asksAll: boolean;
  readonly shuffleSeed?: number | undefined;
}

export function planDrill<Q extends Question>(
  { questions: selected, best }: CardSelection<Q>,
  { reviewOf }: StudyHistory,
  { asksAll, shuffleSeed }: DrillOptions,
): DrillPlan<Q> {
  if (shuffleSeed !== undefined) {
    const questions = shuffleQuestions(selected, shuffleSeed);
    return { questions, required: questions.filter((one) => asksAll || best.includes(one)) };
  }
  const questions = coreFirst(selected);
  // The least recently asked questions come first, so that an interrupted rehearsal continues where it stopped.
  const askedAtMs = (question: Q): number => new Date(reviewOf(question)?.asked ?? 0).getTime();
  return { questions, required: asksAll ? questions.toSorted((a, b) => askedAtMs(a) - askedAtMs(b)) : best };
}
