import { withSolved } from '../../../progress/puzzle-scores.ts';
import { mergedProgress } from '../../../progress/scores.ts';
import { getOwn } from '../../../progress/task-records.ts';
import { mergePractice } from '../../../progress/weak-spots.ts';
import type { Records } from './work.ts';

/** Keeps the best scores, the latest review of each question, and the hint levels of `own`. */
export function mergeRecords(own: Records, imported: Records): Records {
  let { puzzles, interview } = own;
  for (const [task, scores] of Object.entries(imported.puzzles))
    for (const [name, steps] of Object.entries(scores)) puzzles = withSolved(puzzles, { task, name }, steps);
  for (const [task, reviews] of Object.entries(imported.interview)) {
    const known = getOwn(interview, task);
    const later = Object.entries(reviews).filter(([slug, { asked }]) => asked > (getOwn(known, slug)?.asked ?? ''));
    interview = { ...interview, [task]: { ...known, ...Object.fromEntries(later) } };
  }
  return {
    progress: mergedProgress(own.progress, imported.progress),
    hints: { ...imported.hints, ...own.hints },
    interview,
    puzzles,
    practice: mergePractice(own.practice, imported.practice),
  };
}
