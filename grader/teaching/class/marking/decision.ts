import type { Deadline } from '../deadlines/deadline.ts';
import { holds, withoutDuplicates, type Hold } from './holds.ts';
import { findMachineDoubts, findTimeDoubts } from './doubts.ts';
import type { TotalChange } from './total-change.ts';
import { roundPoints } from '../../../grading/results/points.ts';
import { markOf, timingOf, type Mark } from './marks.ts';
import type { ManualMark, Member } from '../storage/settings.ts';
import type { StoredSubmission } from '../storage/stored.ts';

/** What happens to one student's mark. Every output of a class shows this value. */
export type Decision =
  | MarkedDecision
  | { readonly kind: 'nothing submitted'; readonly why: string }
  | { readonly kind: 'held'; readonly holds: readonly Hold[] };

export interface MarkedDecision extends Mark {
  readonly kind: 'marked';
  /** Absent if no gradebook is written, or if the submission belongs to nobody in it. */
  readonly entry?: GradebookEntry;
  /** How each input of the mark was established. */
  readonly basis: Readonly<Partial<Record<'person' | 'file' | 'time' | 'deadline' | 'scale' | 'mark', string>>>;
  readonly manual?: ManualMark;
  /** Set if `manual` has kept its share of a total that has changed. */
  readonly totalChange?: TotalChange;
}

/** A student's cell in the exported gradebook. */
export interface GradebookCell {
  /** The assignment's maximum; null if it can't be read. */
  readonly maximum: number | null;
  /** The points that earn the maximum. */
  readonly total: number;
  /** The mark in the export, as written. */
  readonly previous: string;
  readonly isExcusedOrLocked: boolean;
}

export interface GradebookEntry extends GradebookCell {
  readonly maximum: number;
  /** The points, scaled to the maximum. */
  readonly mark: number;
}

export interface StudentFacts {
  readonly member?: Member | undefined;
  /** The graded submission, or why there is none. */
  readonly submission: StoredSubmission | 'pending' | { readonly absence: string };
  /** Doubts that belong to neither the member nor the submission. */
  readonly holds?: readonly Hold[];
  readonly deadline: Deadline | undefined;
  readonly cell?: GradebookCell | undefined;
  readonly manual?: ManualMark | undefined;
  /** How the total has changed since `manual` was set. */
  readonly totalChange?: TotalChange | undefined;
  /** The points of the assigned tasks. */
  readonly total: number;
}

/** Decides a student's mark. Unless the instructor has set it, any doubt holds it, even if nothing seems to have been submitted. */
export function decide({
  member,
  submission,
  holds: others = [],
  deadline,
  cell,
  manual,
  totalChange,
  total,
}: StudentFacts): Decision {
  if (manual) {
    const isGraded = submission !== 'pending' && !('absence' in submission);
    return decideByHand(manual, isGraded ? markOf(submission).rawPoints : 0, { cell, total, totalChange });
  }
  if (submission === 'pending') return { kind: 'held', holds: [holds.pending()] };
  const isAbsent = 'absence' in submission;
  const own = isAbsent
    ? []
    : [...(submission.holds ?? []), ...findTimeDoubts(submission, deadline), ...findMachineDoubts(submission)];
  const doubts = withoutDuplicates([...others, ...(member?.holds ?? []), ...own]);
  if (doubts.length > 0) return { kind: 'held', holds: doubts };
  if (isAbsent) return { kind: 'nothing submitted', why: submission.absence };
  if (submission.problem !== null) return { kind: 'nothing submitted', why: submission.problem };
  if (cell?.maximum === null) return { kind: 'held', holds: [holds.unreadableMaximum()] };

  const mark = markOf(submission);
  const entry = cell && {
    ...cell,
    maximum: cell.maximum,
    mark: roundPoints((mark.points * cell.maximum) / cell.total),
  };
  const basis = {
    person: member ? (member.identifiedBy ?? 'the roster') : 'no roster entry',
    file: submission.uploads?.join(', ') ?? submission.id,
    time: describeTimeBasis(submission),
    deadline: describeDeadlineBasis(submission, deadline),
    scale: entry ? `${entry.total} points are ${entry.maximum} in the gradebook` : 'not scaled',
  };
  return { kind: 'marked', ...mark, ...(entry && { entry }), basis };
}

/**
 * A mark on the gradebook's scale keeps its share. Without a maximum, it stands but is not uploaded. A mark in points
 * is held if the total has changed, since the instructor may have meant either the points or the share.
 */
function decideByHand(
  manual: ManualMark,
  rawPoints: number,
  { cell, total, totalChange }: Pick<StudentFacts, 'cell' | 'total' | 'totalChange'>,
): Decision {
  if (totalChange && manual.maximum === null)
    return { kind: 'held', holds: [holds.changedTotal(manual.name, totalChange)] };
  const share = manual.mark / (manual.maximum ?? total);
  const entry = cell &&
    cell.maximum !== null && { ...cell, maximum: cell.maximum, mark: roundPoints(share * cell.maximum) };
  return {
    kind: 'marked',
    points: roundPoints(share * total),
    rawPoints,
    ...(entry && { entry }),
    basis: { mark: 'set by hand' },
    manual,
    ...(totalChange && { totalChange }),
  };
}

function describeTimeBasis(submission: StoredSubmission): string {
  if (!timingOf(submission)) return 'none given';
  return submission.isTimeFromRoster ? 'from the roster' : 'from the download';
}

function describeDeadlineBasis({ due }: StoredSubmission, deadline: Deadline | undefined): string {
  if (!deadline) return 'none';
  return due === deadline.due ? "the class's" : 'an extension';
}

/** The entry to write into the gradebook, if any. */
export function uploadedEntry(decision: Decision): GradebookEntry | undefined {
  return decision.kind === 'marked' && decision.entry?.isExcusedOrLocked === false ? decision.entry : undefined;
}
