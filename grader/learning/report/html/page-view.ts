import { gradesReferences } from '../../../grading/results/reference-results.ts';
import type { Results } from '../../../grading/results/model.ts';
import { firstParagraph } from '../../study/sections.ts';
import type { Workbook } from '../../study/workbook.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { percentOf } from '../../../base/arithmetic.ts';
import { totalPoints } from '../../../grading/results/points.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { EndingView } from '../views/ending-view.ts';
import { lessonAddress } from '../views/next-view.ts';
import type { TaskRow } from '../views/map-view.ts';
import type { TaskGroup } from '../views/task-groups.ts';
import { overviewOf, type Focus, type Overview } from '../views/overview.ts';
import { STEP_MARKS, type StandingStep } from '../views/standing.ts';
import { runView, type RunView } from '../views/view.ts';
import { withLinks, type LinkedCommand } from './file-links.ts';
import { outcomeView, type OutcomeView, type PageContext } from './outcome-view.ts';
import type { Prose } from './prose-html.ts';
import { studyView, type StudyView } from './study-view.ts';

/** The view model of the HTML report: progress, results and study material. */
export interface PageView extends Omit<Overview, 'groups' | 'focus' | 'ending'> {
  readonly run: RunView;
  /** The share of the points that `run` earned. */
  readonly percent: number;
  readonly isReference: boolean;
  readonly groups: readonly TaskGroup<TaskRow & RowContents>[];
  readonly focus: (Focus & RowContents) | null;
  readonly ending: (EndingView & { readonly commands: readonly LinkedCommand[] }) | null;
  /** Explains the marks of the steps. */
  readonly stepKey: readonly Pick<StandingStep, 'mark' | 'status'>[];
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
  /** Links to the lesson at the current step, unless the outcome does. */
  readonly lessonLink: string | null;
  readonly isOpen: boolean;
}

export function pageView(result: Results, workbook: Workbook, root: string, context: PageContext): PageView {
  const overview = overviewOf(result.tasks, workbook, root);
  const { map, focus, ending, groups, hasList } = overview;
  const outcomes = result.tasks.map((one) => outcomeView(one, workbook, root, context));
  const withContents = <Row extends TaskRow>(row: Row): Row & RowContents => {
    const task = workbook.tasks.find(({ id }) => shortId(id) === row.id)?.id;
    const step = row.steps.find(({ isCurrent }) => isCurrent)?.number;
    const outcome = outcomes.find(({ id }) => id === row.id) ?? null;
    const hasLessonCommand = outcome?.next?.commands.some(({ page }) => page !== undefined);
    return {
      ...row,
      outcome,
      goal: { markdown: firstParagraph(workbook.lessons.get(task ?? '') ?? ''), file: `tasks/${row.folder}/README.md` },
      lessonLink: task === undefined || hasLessonCommand ? null : context.linkTo(lessonAddress(task, step)),
      isOpen: !hasList,
    };
  };
  const { points, maxPoints } = totalPoints(result);
  return {
    ...overview,
    run: runView(result, root),
    percent: percentOf(points, maxPoints),
    isReference: gradesReferences(result),
    groups: groups.map((group) => ({ ...group, rows: group.rows.map(withContents) })),
    focus: focus && withContents(withLinks(focus, context.linkTo)),
    ending: ending && withLinks(ending, context.linkTo),
    stepKey: Object.entries(STEP_MARKS).map(([state, look]) => ({ state, ...look })),
    broken: workbook.broken.map(({ message }) => escapeText(message)),
    study: map && studyView(workbook),
  };
}
