import type { NumberedQuestion } from '../../study/quiz/question.ts';
import type { Quiz } from '../../study/quiz/quiz.ts';
import { TEXT } from './shared-texts.ts';

/** Returns the command that repeats the quiz. */
export function quizCommand({ words, seed, count }: Quiz): string {
  return ['npx grade quiz', ...(words.join() === 'all' ? [] : words), `--seed ${seed} --count ${count}`].join(' ');
}

export type SettingBlock =
  | { readonly kind: 'paragraph' | 'emphasized'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly string[] };

/** Returns the text above a question's figures, without repeating an earlier question's assumptions. */
export function settingBlocks(question: NumberedQuestion): readonly SettingBlock[] {
  const { assumptionsFrom } = question;
  if (assumptionsFrom === undefined) return [...situationBlocks(question), ...assumptionBlocks(question)];
  return [...situationBlocks(question), { kind: 'paragraph', text: sameAssumptions(assumptionsFrom) }];
}

export function situationBlocks({ setting, emphasized }: NumberedQuestion): readonly SettingBlock[] {
  return setting.map((text, i) => ({ kind: i === emphasized ? 'emphasized' : 'paragraph', text }));
}

export function assumptionBlocks({ assumptions, definitions }: NumberedQuestion): readonly SettingBlock[] {
  const items = definitions?.map(({ option, meaning }) => `${option}: ${meaning}`);
  return [
    ...(assumptions === undefined ? [] : [{ kind: 'paragraph', text: assumptions } as const]),
    ...(items ? [{ kind: 'list', items } as const] : []),
  ];
}

export function sameAssumptions(number: number): string {
  return `The general assumptions are as in question ${number}.`;
}

/** `results` has an entry for each answered question. */
export function describeScore(results: readonly boolean[]): string {
  return results.length === 0
    ? TEXT.nothingAnswered
    : `Correct answers: ${results.filter(Boolean).length} of ${results.length}.`;
}

export function spoilerWarning(task: string): string {
  return `The code is part of the reference solution of ${task}, which you have not solved yet. You don't need it to answer.`;
}
