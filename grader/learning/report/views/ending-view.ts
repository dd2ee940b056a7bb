import { countedStatuses, optionalStatuses, type TaskStatus } from '../../progress/task-status.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { findGuide } from '../../../grading/workbook/guides.ts';
import { hasKeyValueNode } from '../../../grading/workbook/manifest.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { SuggestedCommand } from './next-view.ts';
import type { OwnMistakesView } from './own-mistakes.ts';
import { storeCommand } from './solved-view.ts';

/** What the reports tell a learner who has finished the workbook. */
export interface EndingView {
  readonly products: readonly string[];
  /** The titles of the latest tasks' fixed mistakes, and the number of the others. */
  readonly fixedMistakes: readonly string[];
  readonly otherFixedCount: number;
  readonly commands: readonly SuggestedCommand[];
  /** The electives that are not solved. */
  readonly electives: readonly { readonly id: string; readonly title: string }[];
}

const MISTAKES_SHOWN = 3;

export function endingView(statuses: readonly TaskStatus[], { entries }: OwnMistakesView, root: string): EndingView {
  const solved = statuses.filter(({ isDone }) => isDone).map(({ task }) => task);
  const products = solved.flatMap(({ manifest }) => manifest.product ?? []);
  const fixed = [...new Set(entries.flatMap(({ isFixed, title }) => (isFixed ? title : [])))];
  const store = solved.findLast(hasKeyValueNode);
  const route = findGuide(root, 'route');
  return {
    products: (products.length > 0 ? products : countedStatuses(statuses).map(({ task }) => task.manifest.title)).map(
      escapeText,
    ),
    fixedMistakes: fixed.slice(-MISTAKES_SHOWN),
    otherFixedCount: Math.max(0, fixed.length - MISTAKES_SHOWN),
    commands: [
      ...(store ? [{ command: storeCommand(store.id), does: 'run your store, and kill its servers' }] : []),
      ...(route === undefined ? [] : [{ command: route, does: 'the ten-day route to an interview', page: route }]),
      { command: 'npx grade interview', does: 'answer interview questions' },
    ],
    electives: optionalStatuses(statuses).flatMap(({ task, isDone }) =>
      isDone ? [] : { id: shortId(task.id), title: escapeText(task.manifest.title) },
    ),
  };
}
