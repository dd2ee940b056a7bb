import { maxPointsOf, roundPoints } from '../../../grading/results/points.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { resultOf, type ClassResults } from '../marking/class-results.ts';
import type { Decision } from '../marking/decision.ts';
import { linkToRow, type Link } from './student-link.ts';

/** The class page's table of points. In each row, the tasks and the adjustment add up to the points. */
export interface PointsTable {
  readonly tasks: readonly { readonly id: string; readonly title: string; readonly maxPoints: number }[];
  readonly hasAdjustments: boolean;
  readonly maxPoints: number;
  /** Null if no gradebook is written. */
  readonly gradebookMaximum: number | null;
  readonly rows: readonly PointsRow[];
}

interface PointsRow {
  readonly student: Link;
  readonly cells: readonly string[];
  /** Such as `−6.6 late`, or empty. */
  readonly adjustment: string;
  /** Empty if the mark is held. */
  readonly points: string;
  /** The mark in the upload, or why there is none. */
  readonly mark: string;
}

export function pointsTable({ rows, countedTasks, gradebook }: ClassResults): PointsTable {
  const shown = rows
    .filter(({ decision, isPending }) => decision.kind !== 'nothing submitted' && !isPending)
    .map((row): PointsRow => {
      const { submission, decision } = row;
      return {
        student: linkToRow(row),
        cells: countedTasks.map(({ id }) => String((submission && resultOf(submission, id)?.points) ?? '–')),
        adjustment: describeAdjustment(decision),
        points: decision.kind === 'marked' ? String(decision.points) : '',
        mark: describeEntry(decision),
      };
    });
  return {
    tasks: countedTasks.map((task) => ({
      id: shortId(task.id),
      title: task.manifest.title,
      maxPoints: maxPointsOf([task]),
    })),
    hasAdjustments: shown.some(({ adjustment }) => adjustment !== ''),
    maxPoints: maxPointsOf(countedTasks),
    gradebookMaximum: gradebook && 'maximum' in gradebook ? gradebook.maximum : null,
    rows: shown,
  };
}

function describeAdjustment(decision: Decision): string {
  if (decision.kind !== 'marked') return '';
  const change = roundPoints(decision.points - decision.rawPoints);
  if (change === 0 && !decision.manual) return '';
  return `${change < 0 ? '−' : '+'}${Math.abs(change)} ${decision.manual ? 'set by hand' : 'late'}`;
}

function describeEntry(decision: Decision): string {
  if (decision.kind !== 'marked') return 'not uploaded';
  const { entry } = decision;
  if (!entry) return 'not on the roster';
  return entry.isExcusedOrLocked ? 'excused or locked' : String(entry.mark);
}
