import type { JSX } from 'preact';
import type { PuzzleView } from '../../../grading/workbook/puzzle.ts';
import { introduceFixDiff } from '../../../learning/report/views/shared-texts.ts';
import { DiffListing } from './diff-listing.tsx';

/** Explains a solved puzzle's bug. The code is folded until the learner has solved the task. */
export function PuzzleFix({ puzzle }: { readonly puzzle: PuzzleView }): JSX.Element {
  const { symptom, fix, diff, isTaskSolved } = puzzle;
  return (
    <div class="puzzle-fix">
      <p>
        <strong>{fix === undefined ? 'The effect:' : 'The fix:'}</strong> {fix ?? symptom}
      </p>
      {diff && (
        <details open={isTaskSolved}>
          <summary>
            {introduceFixDiff('−')}
            {!isTaskSolved && ". This shows part of the reference solution of a task that you haven't solved."}
          </summary>
          <DiffListing hunks={diff} label="The bug and its fix" />
        </details>
      )}
    </div>
  );
}
