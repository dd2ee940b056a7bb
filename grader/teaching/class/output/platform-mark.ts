import type { ClassMark } from '../../../learning/report/formats/class-mark.ts';
import type { Task } from '../../../grading/results/model.ts';
import { maxPointsOf } from '../../../grading/results/total-points.ts';
import type { ClassRow } from '../marking/class-rows.ts';

/** Returns the mark for a submission's files in other formats, or null unless all its authors have the same mark. */
export function platformMarkOf(authors: readonly ClassRow[], countedTasks: readonly Task[]): ClassMark | null {
  const [first, ...others] = authors.map(({ decision }) => decision);
  if (first?.kind !== 'marked') return null;
  if (!others.every((other) => other.kind === 'marked' && other.points === first.points)) return null;
  return {
    points: first.points,
    maxPoints: maxPointsOf(countedTasks),
    adjustedBy: first.manual ? 'instructor' : 'late penalty',
  };
}
