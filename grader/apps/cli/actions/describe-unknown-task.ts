import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import type { Task } from '../../../grading/results/model.ts';
import { isQuestion } from '../../../learning/study/search/is-question.ts';
import { wordsOf } from '../../../learning/study/search/words.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { shellQuote } from '../../../base/text/shell-arguments.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';
import { taskFolder, taskIdOf } from '../../../grading/workbook/task-folders.ts';
import { isCopyOf, shortId, slugOf } from '../../../grading/workbook/task-names.ts';
import { aliasesOf } from '../aliases.ts';
import { availableCommands, type CommandContext } from '../command-context.ts';
import { suggestName } from '../suggest-name.ts';

type Context = Pick<CommandContext, 'root' | 'cwd' | 'commands'>;

/** A shorter word would fit most titles. */
const TOPIC_LENGTH_MIN = 3;

const QUESTION_WORDS_MIN = 3;
/** The words that people type to open a lesson. */
const LESSON_WORDS = ['lesson', 'read', 'open', 'show'];

/** Explains the arguments that select no task. A question gets one message, and not one for each word. */
export function describeUnknownTasks(
  context: Context,
  { selectors, unknown }: { readonly selectors: readonly string[]; readonly unknown: readonly string[] },
  tasks: readonly Task[],
): string {
  const text = selectors.join(' ');
  if (unknown.join(' ').split(' ').length < QUESTION_WORDS_MIN || !isQuestion(text))
    return unknown.map((word) => describeUnknownTask(context, word, tasks)).join('\n');
  return `That names no task. To ask the workbook: npx grade concepts ${shellQuote(text)}`;
}

function describeUnknownTask(context: Context, word: string, tasks: readonly Task[]): string {
  const copy = describeCopy(context, word, tasks);
  if (copy !== null) return copy;
  if (Object.hasOwn(context.commands, word))
    return `\`${word}\` is a command, so it must come first, as in \`npx grade ${word}\`.`;
  const problem = `There is no task \`${word}\`.`;
  if (LESSON_WORDS.includes(word))
    return `${problem} Each lesson is the README.md in its task's folder. To read them in a browser: npx grade report --open`;
  const fitting = tasks.filter((task) => isAbout(task, word));
  if (fitting.length > 0)
    return [`${problem} Did you mean ${fitting.length > 1 ? 'one of these' : 'this one'}?`, ...taskLines(fitting)].join(
      '\n',
    );
  const names = tasks.flatMap(({ id }) => [shortId(id), slugOf(id), id]);
  const words = [...availableCommands(context.commands, hasArchive(context.root)), ...aliasesOf(context.commands)];
  const suggestion = suggestName(word, [...names, 'all', ...words]);
  if (suggestion !== null && suggestion !== word) return `${problem} Did you mean \`${suggestion}\`?`;
  return `${problem} Run \`npx grade\` to list the tasks, or \`npx grade --help\` for the commands.`;
}

function describeCopy({ root, cwd }: Context, path: string, tasks: readonly Task[]): string | null {
  const folder = taskIdOf(relative(root, resolve(cwd, path))) ?? '';
  const beside = (id: string): string => `${dirname(taskFolder(id))}/${folder}`;
  const id = tasks.find((task) => isCopyOf(task.id, folder) && existsSync(resolve(root, beside(task.id))))?.id;
  if (id === undefined) return null;
  return `${beside(id)} is a copy of a task, not the task itself. The graded file is in ${taskFolder(id)}: run \`npx grade ${shortId(id)}\`.`;
}

/** Whether each word of the argument begins a word of the task's name, title or track. */
function isAbout({ id, manifest: { title, track = '' } }: Task, argument: string): boolean {
  const [typed, known] = [wordsOf(argument), wordsOf(`${slugOf(id)} ${title} ${track}`)];
  return (
    typed.join('').length >= TOPIC_LENGTH_MIN && typed.every((part) => known.some((word) => word.startsWith(part)))
  );
}

function taskLines(tasks: readonly Task[]): readonly string[] {
  const width = Math.max(...tasks.map(({ id }) => shortId(id).length));
  return tasks.map(({ id, manifest }) => `  ${shortId(id).padEnd(width)}  ${escapeText(manifest.title)}`);
}
