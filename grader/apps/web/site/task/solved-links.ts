import { nextTask, countedStatuses, taskStatuses } from '../../../../learning/progress/task-status.ts';
import { formatTasksDone } from '../../../../learning/report/views/progress-text.ts';
import type { Progress, Task } from '../../../../grading/results/model.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { siteUrl, taskPageUrl } from '../assets.ts';
import { tasksOf, type Book } from '../book.ts';
import type { SolvedLinks } from './result-view.ts';

/** Where to go from a solved task. */
export function solvedLinks(book: Book, task: Task, progress: Progress): SolvedLinks {
  const statuses = taskStatuses(tasksOf(book), progress);
  const next = nextTask(statuses, task)?.task;
  const links = [
    next
      ? { label: `Next: ${next.manifest.title}`, url: taskPageUrl(next.id) }
      : { label: 'All tasks and electives', url: siteUrl() },
    ...(book.hasSolutions ? [{ label: 'Compare solutions', url: siteUrl(`solutions/?task=${task.id}`) }] : []),
    { label: TEXT.practiseInterview, url: siteUrl(`interview/?task=${task.id}`) },
  ];
  return {
    sentence: `${formatTasksDone(countedStatuses(statuses), 'task')}.`,
    links: links.map(({ label, url }) => ({ label, url: url.href })),
  };
}
