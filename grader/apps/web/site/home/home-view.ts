import type { TaskStatus } from '../../../../learning/progress/task-status.ts';
import { mapView, type MapView } from '../../../../learning/report/views/map-view.ts';
import type { TaskResult } from '../../../../grading/results/model.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';

/** The view model of the home page. The site's builder renders it without progress, and the browser with it. */
export interface HomeView {
  readonly map: MapView;
  /** The text of the link to the next task. */
  readonly action: string;
  readonly hasWork: boolean;
}

/** `edited` has the ids of the tasks in which the learner has typed, and `results` their last results. */
export function homeView(
  statuses: readonly TaskStatus[],
  edited: readonly string[],
  results: readonly TaskResult[] = [],
): HomeView {
  const begun = statuses.filter(({ task, started }) => started || edited.includes(task.id));
  const map = mapView(statuses, results);
  const verb = begun.some(({ task }) => shortId(task.id) === map.next?.id) ? 'Continue' : 'Start';
  return {
    map,
    action: `${verb} ${map.next?.number === '+' ? 'the elective' : `task ${map.next?.number}`}`,
    hasWork: begun.length > 0,
  };
}
