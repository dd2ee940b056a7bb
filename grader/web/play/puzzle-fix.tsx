import type { JSX } from 'preact';
import type { Hunk } from '../../support/line-diff.ts';
import type { PuzzleView } from '../../workbook/puzzle.ts';

const SIGNS = { both: ' ', first: '−', second: '+' } as const;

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
            The bug (−) and its fix (+) in code
            {!isTaskSolved && '. This shows part of the reference solution of a task that you haven’t solved.'}
          </summary>
          <pre tabIndex={0} role="region" aria-label="The bug and its fix" translate={false}>
            {diff.map(renderHunk)}
          </pre>
        </details>
      )}
    </div>
  );
}

function renderHunk({ lines }: Hunk): JSX.Element {
  return (
    <code>
      {lines.map(({ of, text }) => (
        <span class={`of-${of}`}>{`${SIGNS[of]} ${text}\n`}</span>
      ))}
    </code>
  );
}
