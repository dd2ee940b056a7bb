import type { Task } from '../results/model.ts';
import { shortId, slugOf } from '../workbook/task-id.ts';
import type { Question } from './questions.ts';
import { correctTypo, mentions, wordsOf } from './words.ts';

const WORD_LENGTH_MIN = 4;

/** Whether the question's text, its task's group (`subtrack`) or one of its task's concepts has the topic's words. */
export function isAbout({ task, question }: Question, topic: string): boolean {
  const keywords = wordsOf(topic);
  return [question, task.manifest.subtrack, ...task.manifest.concepts].some((text) => mentions(text, keywords));
}

/** Returns the topic that `topic` is probably a typo of, or null. */
export function suggestTopic(topic: string, tasks: readonly Task[], questions: readonly Question[]): string | null {
  const names = tasks.flatMap(({ id, manifest }) => [shortId(id), slugOf(id), manifest.subtrack, ...manifest.concepts]);
  const words = questions
    .flatMap(({ question }) => wordsOf(question))
    .filter(({ length }) => length >= WORD_LENGTH_MIN);
  return correctTypo(topic, [...names, ...words]);
}
