import { currentElective, nextTask, type TaskStatus } from '../../../progress/task-status.ts';
import { mapView, type MapView } from '../../../report/views/map-view.ts';
import { taskFolder } from '../../../workbook/task-folders.ts';
import { taskNumber } from '../../../workbook/task-id.ts';

/** The view model of the home page. The site's builder renders it without progress, and the browser with it. */
export interface HomeView {
  readonly map: MapView;
  /** The relative link to the folder of the tasks' pages. */
  readonly tasks: string;
  /** The text of the link to the next task. */
  readonly action: string;
  readonly hasWork: boolean;
  /** The unfinished elective that the learner is working on. */
  readonly elective: { readonly folder: string; readonly title: string } | null;
}

/** `edited` has the ids of the tasks in which the learner has typed. */
export function homeView(statuses: readonly TaskStatus[], edited: readonly string[]): HomeView {
  const isBegun = ({ task, started }: TaskStatus): boolean => started || edited.includes(task.id);
  const next = nextTask(statuses);
  const number = next && taskNumber(next.task.id);
  const elective = currentElective(statuses)?.task;
  return {
    map: mapView(statuses),
    tasks: 'tasks',
    action: `${next && isBegun(next) ? 'Continue' : 'Start'} ${number === null ? 'the elective' : `task ${number}`}`,
    hasWork: statuses.some(isBegun),
    elective: elective ? { folder: taskFolder(elective.id), title: elective.manifest.title } : null,
  };
}
