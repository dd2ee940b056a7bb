import { withGraded } from '../../progress/scores.ts';
import { taskStatuses } from '../../progress/task-status.ts';
import { isConclusive, isSolved } from '../../../grading/results/verdicts.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import type { Workbook } from '../../study/workbook.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { findGuide } from '../../../grading/workbook/guides.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { endingView, type EndingView } from './ending-view.ts';
import { mapView, resultRow, type MapView, type TaskRow } from './map-view.ts';
import type { NextView, SuggestedCommand } from './next-view.ts';
import { ownMistakesView, type OwnMistakesView } from './own-mistakes.ts';
import { regradeCommand } from './progress-text.ts';
import { currentResult } from './standing.ts';
import type { TaskGroup } from './task-groups.ts';
import { taskView } from './view.ts';

/** The start of the HTML and Markdown reports: how far the learner is, what is wrong, and what to do next. */
export interface Overview {
  /** Null if the report has only results. */
  readonly map: MapView | null;
  /** The workbook's tasks, and then any other results. */
  readonly groups: readonly TaskGroup<TaskRow>[];
  /** False for a single result without progress, which needs no summary. */
  readonly hasList: boolean;
  readonly focus: Focus | null;
  /** Whether the learner has begun no task. */
  readonly isBeginning: boolean;
  /** Replaces `focus` once no task is left. */
  readonly ending: EndingView | null;
  readonly otherFailures: readonly TaskRow[];
  readonly ownMistakes: OwnMistakesView;
}

/** The task to work on. */
export interface Focus extends TaskRow, NextView {}

/** `graded` are the report's results. They replace the stored ones. */
export function overviewOf(graded: readonly TaskResult[], workbook: Workbook, root: string): Overview {
  const { tasks, lastResults, changed } = workbook;
  const conclusive = graded.filter(isConclusive);
  const statuses = taskStatuses(tasks, withGraded(workbook.progress, conclusive), changed);
  const results = [...conclusive, ...lastResults];
  // A report on one unsolved task is about that task.
  const onlyTask = graded.length === 1 ? graded[0]?.task : undefined;
  const chosen = statuses.find(({ task, isDone }) => task.id === onlyTask && !isDone);
  const map = tasks.length > 0 ? mapView(statuses, results, chosen) : null;
  const others = graded.filter(({ task }) => !tasks.some(({ id }) => id === task)).map(resultRow);
  const otherGroup = { title: map ? 'Other results' : '', note: '', rows: others };
  const groups = [...(map?.groups ?? []), ...(others.length > 0 ? [otherGroup] : [])];
  const rows = groups.flatMap((group) => group.rows);
  const failing = rows.filter(({ state }) => state === 'failing' || state === 'planned');
  const unlisted = others.find(({ state }) => onlyTask !== undefined && state !== 'solved');
  const row = unlisted ?? (map ? map.next : failing[0]);
  const status = statuses.find(({ task }) => shortId(task.id) === row?.id);
  const result = status ? currentResult(status, results) : graded.find(({ task }) => shortId(task) === row?.id);
  const hasList = map !== null || graded.length > 1;
  const isBeginning = map !== null && !statuses.some(({ started }) => started) && rows.every(isNotBegun);
  const next = row && (isBeginning ? firstSteps(row, root) : nextFor(row, result, root));
  const ownMistakes = ownMistakesView(statuses, results, workbook);
  return {
    map,
    groups,
    hasList,
    focus: row && next && hasList ? { ...row, ...next } : null,
    isBeginning,
    ending: map && !row ? endingView(statuses, ownMistakes, root) : null,
    otherFailures: failing.filter(({ id }) => id !== row?.id),
    ownMistakes,
  };
}

function isNotBegun({ state }: TaskRow): boolean {
  return state === 'not-begun';
}

function firstSteps(row: TaskRow, root: string): NextView {
  const introduction = findGuide(root, 'introduction');
  const next = nextFor(row, undefined, root);
  if (introduction === undefined) return next;
  return {
    sentence: 'Next: read the introduction and the lesson, and start your file.',
    commands: [{ command: introduction, does: 'the introduction', page: introduction }, ...next.commands],
  };
}

function lessonPointer({ folder }: TaskRow): SuggestedCommand {
  const page = `tasks/${folder}/README.md`;
  return { command: escapeText(page), does: 'the lesson', page };
}

function nextFor(row: TaskRow, result: TaskResult | undefined, root: string): NextView {
  if (row.isOutdated && result && isSolved(result))
    return {
      sentence: 'Next: grade it again, because its tests have changed.',
      commands: [{ command: regradeCommand([row.id]), does: 'grade it' }],
    };
  const view = result && row.state !== 'not-begun' ? taskView(result, root) : undefined;
  const grade = view?.isReference
    ? { command: `npx grade ${view.rerunArguments}`, does: 'grade it again' }
    : { command: `npx grade watch ${row.id}`, does: 'grade it whenever you save' };
  if (view?.problem) {
    const sentence = result?.problem?.kind === 'missing' ? `Next: write ${row.file}.` : `Next: make ${row.file} load.`;
    return { sentence, location: row.file, commands: [grade] };
  }
  if (view?.planned)
    return {
      sentence: 'Next: read the step, and extend your code.',
      commands: [...(view.next?.commands.slice(0, 1) ?? []), grade],
    };
  if (view?.next && row.state === 'failing') return { ...view.next, commands: [grade] };
  if (view?.next) return { ...view.next, commands: [...view.next.commands, grade] };
  return {
    sentence: `Next: read the lesson, and ${row.state === 'not-begun' ? 'start' : 'continue'} your file.`,
    commands: [lessonPointer(row), { command: row.file, does: 'your file' }, grade],
  };
}
