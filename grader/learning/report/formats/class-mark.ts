import type { Points } from '../../../grading/results/total-points.ts';
import { plural } from '../../../base/text/plural.ts';
import type { CardTask, CardTest, ReportCard } from './report-card.ts';

/** The mark that `grade class` has decided, which may differ from the tests' points. */
export interface ClassMark extends Points {
  /** The cause of any difference. */
  readonly adjustedBy: 'late penalty' | 'instructor';
}

const ADJUSTMENT_NAMES = { 'late penalty': 'Late penalty', instructor: 'Mark set by your instructor' } as const;

/** Makes the mark the card's total. Some platforms add up the tests, so the difference becomes one more test. */
export function withClassMark(card: ReportCard, { points, maxPoints, adjustedBy }: ClassMark): ReportCard {
  // A file that can't be loaded has a mark too.
  const marked = { ...card, points, maxPoints, isLoaded: true };
  const difference = Math.round(100 * (points - card.points)) / 100;
  if (difference === 0) return marked;
  const name = ADJUSTMENT_NAMES[adjustedBy];
  const text = `${name}: your mark is ${points} of ${plural(maxPoints, 'point')}. The tests gave ${card.points}.`;
  const test: CardTest = {
    task: 'mark',
    suite: 'mark',
    name,
    title: name,
    label: name,
    source: 'your course',
    points: difference,
    maxPoints: 0,
    outcome: difference < 0 ? 'failed' : 'passed',
    isUnwritten: false,
    headline: text,
    reason: text,
    message: text,
    finding: name,
    output: '',
    file: card.tasks[0]?.file ?? '',
    line: null,
  };
  const task: CardTask = {
    fullId: 'mark',
    id: 'mark',
    title: name,
    file: test.file,
    problem: null,
    mistake: null,
    tests: [test],
  };
  return {
    ...marked,
    summary: `${text}\n\n${card.summary}`,
    tasks: [...card.tasks, task],
    tests: [...card.tests, test],
  };
}
