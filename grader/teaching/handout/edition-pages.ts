import { posix } from 'node:path';
import { createHeadingAnchors } from '../../base/markdown/anchors.ts';
import { inlineText, parseMarkdown } from '../../base/markdown/markdown.ts';
import { formatList } from '../../base/text/grammar.ts';
import { isInTaskFolder, taskFolder, taskIdOf } from '../../grading/workbook/task-folders.ts';
import { isElective, taskWord } from '../../grading/workbook/task-names.ts';
import type { Task } from '../../grading/results/model.ts';
import { omittedPrerequisites } from '../../learning/progress/task-status.ts';
import { adaptDirections } from './adapt-directions.ts';
import { adaptExample, adaptLessonCommand, type EditionContents } from './edition-commands.ts';
import { withoutMissingLinks, type MissingTest } from './missing-links.ts';

const ROUTE = 'tasks/interview-route.md';
const NOTE_LABEL = '**In this edition:**';
const EARLIER_NOTE = new RegExp(String.raw`^${RegExp.escape(NOTE_LABEL)}.*\r?\n(?:\r?\n)?`, 'm');

/**
 * Adapts a page of a hand-out or a site, so that it sends the learner only to what the edition has. `page` is its path
 * in the workbook.
 */
export function adaptToEdition(markdown: string, page: string, edition: EditionContents): string {
  const isOmitted: MissingTest = (target) =>
    !URL.canParse(target) && !isPublished(posix.join(posix.dirname(page), target), edition.tasks);
  // In a manual, any task serves as an example. A lesson means the task that it names.
  const adapt = page.startsWith('tasks/') ? adaptLessonCommand : adaptExample;
  const adaptWith = (text: string, isMissing: MissingTest): string =>
    adaptDirections(text, { adaptCommand: (command) => adapt(command, edition), isMissing, isPlan: page === ROUTE });
  let text = adaptWith(markdown, isOmitted);
  const removed = text === markdown ? new Set() : anchorsOf(markdown).difference(anchorsOf(text));
  if (removed.size > 0) text = adaptWith(text, (target) => removed.has(target));
  text = withoutMissingLinks(text, (target) => isOmitted(target) || removed.has(target));
  const task = edition.tasks.find(({ id }) => page === `${taskFolder(id)}/README.md`);
  return task ? withPrerequisiteNote(text, task, edition) : text;
}

/** Whether an edition with these tasks may have the file: false in the folder of any other task. */
export function isPublished(path: string, tasks: readonly Task[]): boolean {
  return !isInTaskFolder(path) || tasks.some(({ id }) => id === taskIdOf(path.replace(/#.*/, '')));
}

function anchorsOf(markdown: string): ReadonlySet<string> {
  const anchorOf = createHeadingAnchors();
  const headings = parseMarkdown(markdown).blocks.filter(({ token }) => token.type === 'heading_open');
  return new Set(headings.map(({ text }) => `#${anchorOf(inlineText(text))}`));
}

/** Ends the lesson's opening with a paragraph on its omitted prerequisites. A hand-out's lesson may already have one. */
function withPrerequisiteNote(lesson: string, task: Task, { tasks, omitted }: EditionContents): string {
  const ids = omittedPrerequisites(task, tasks);
  if (ids.length === 0) return lesson;
  const names = ids.map((id) => {
    const title = omitted.tasks.find((one) => one.id === id)?.manifest.title;
    return `${isElective(id) ? 'the elective' : 'task'} ${taskWord(id)}${title === undefined ? '' : ` (${title})`}`;
  });
  const [it, its] = ids.length === 1 ? ['it', 'its'] : ['them', 'their'];
  const glossary = posix.relative(taskFolder(task.id), 'tasks/glossary.md');
  const note =
    `${NOTE_LABEL} Your course leaves out ${formatList(names)}, on which this lesson builds. You can start without ${it}: ` +
    `the grader's reference code stands in where needed, and the [glossary](${glossary}) explains ${its} terms.\n\n`;
  const text = lesson.replace(EARLIER_NOTE, '');
  const section = parseMarkdown(text).blocks.find(({ token }) => token.type === 'heading_open' && token.tag !== 'h1');
  if (!section) return `${text.trimEnd()}\n\n${note.trimEnd()}\n`;
  const lines = text.split(/(?<=\n)/);
  return lines.toSpliced(section.start, 0, note).join('');
}
