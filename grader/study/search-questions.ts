import { selectTasks } from '../workbook/select.ts';
import type { Task } from '../results/model.ts';
import { shortId } from '../workbook/task-id.ts';
import type { Question } from './questions.ts';
import { isAbout, suggestTopic } from './topics.ts';

/** The folders needed to resolve a topic that is a path to a task. */
interface PathContext {
  readonly root: string;
  readonly cwd: string;
}

/**
 * Returns the interview questions of the tasks that `topic` names, or else those whose text, task group (`subtrack`) or
 * concepts contain its words. Returns a message for the user if none matches.
 */
export function searchQuestions(
  topic: string,
  tasks: readonly Task[],
  questions: readonly Question[],
  context: PathContext,
): readonly Question[] | string {
  const ids = resolveTaskIds(topic.split(' '), tasks, context);
  if (ids.length > 0) {
    const taskQuestions = questions.filter(({ task }) => ids.includes(task.id));
    return taskQuestions.length > 0 ? taskQuestions : `${ids.map(shortId).join(', ')} has no interview questions.`;
  }
  const found = questions.filter((question) => isAbout(question, topic));
  return found.length > 0 ? found : notFoundMessage(topic, tasks, questions);
}

/**
 * Returns task ids only if every word selects a task. Inside a task's folder any word would resolve as a path to it, so
 * `cwd` is used only for words that look like paths.
 */
function resolveTaskIds(
  words: readonly string[],
  tasks: readonly Task[],
  { root, cwd }: PathContext,
): readonly string[] {
  const isPath = words.every((word) => /^\.|[/\\]/.test(word));
  const { ids, unknown } = selectTasks(
    words,
    tasks.map(({ id }) => id),
    { root, cwd: isPath ? cwd : root },
  );
  return unknown.length > 0 ? [] : ids;
}

function notFoundMessage(topic: string, tasks: readonly Task[], questions: readonly Question[]): string {
  const suggestion = suggestTopic(topic, tasks, questions);
  const hint = suggestion === null ? '`npx grade interview --list` shows them all.' : `Did you mean \`${suggestion}\`?`;
  return `There are no interview questions about \`${topic}\`. ${hint}`;
}
