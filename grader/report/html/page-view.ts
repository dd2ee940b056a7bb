import { gradesReferences } from '../../results/grades-references.ts';
import type { Results } from '../../results/model.ts';
import { firstParagraph } from '../../study/sections.ts';
import type { Workbook } from '../../study/workbook.ts';
import { escapeText } from '../../support/escape.ts';
import { percentOf } from '../../support/percent-of.ts';
import { totalPoints } from '../../results/total-points.ts';
import { shortId } from '../../workbook/task-id.ts';
import type { TaskGroup, TaskRow } from '../views/map-view.ts';
import { overviewOf, type Focus, type Overview } from '../views/overview.ts';
import { runView, type RunView } from '../views/view.ts';
import { outcomeView, type OutcomeView, type PageLinks } from './outcome-view.ts';
import type { Prose } from './prose-html.ts';
import { studyView, type StudyView } from './study-view.ts';

/** The view model of the HTML report: progress, results and study material. */
export interface PageView extends Omit<Overview, 'groups' | 'focus'> {
  readonly run: RunView;
  /** The share of the points that `run` earned. */
  readonly percent: number;
  readonly isReference: boolean;
  readonly groups: readonly TaskGroup<TaskRow & RowContents>[];
  readonly focus: (Focus & RowContents) | null;
  /** Error messages for workbook files that failed to load. */
  readonly broken: readonly string[];
  /** Null if the page has only results. */
  readonly study: StudyView | null;
}

/** What a task's row shows when it is opened. */
interface RowContents {
  readonly outcome: OutcomeView | null;
  /** The lesson's first paragraph. */
  readonly goal: Prose;
  readonly isOpen: boolean;
}

export function pageView(result: Results, workbook: Workbook, root: string, links: PageLinks): PageView {
  const overview = overviewOf(result.tasks, workbook, root);
  const { map, focus, groups, hasList } = overview;
  const outcomes = result.tasks.map((one) => outcomeView(one, workbook, root, links));
  const lessons = new Map([...workbook.lessons].map(([id, text]) => [shortId(id), text]));
  const withContents = <Row extends TaskRow>(row: Row): Row & RowContents => ({
    ...row,
    outcome: outcomes.find(({ id }) => id === row.id) ?? null,
    goal: { markdown: firstParagraph(lessons.get(row.id) ?? ''), folder: `${links.tasks}/${row.folder}` },
    isOpen: !hasList,
  });
  const { points, maxPoints } = totalPoints(result);
  return {
    ...overview,
    run: runView(result, root),
    percent: percentOf(points, maxPoints),
    isReference: gradesReferences(result),
    groups: groups.map((group) => ({ ...group, rows: group.rows.map(withContents) })),
    focus: focus && withContents(focus),
    broken: workbook.broken.map(({ message }) => escapeText(message)),
    study: map && studyView(workbook, links.tasks),
  };
}
