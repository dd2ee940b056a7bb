import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { plural } from '../../../base/text/grammar.ts';
import { parOf, type PuzzleView } from '../../../grading/workbook/puzzle.ts';
import { introduceFixDiff } from '../../../learning/report/views/shared-texts.ts';
import { DiffListing } from './diff-listing.tsx';
import type { PlayHost } from './play-host.ts';
import type { PlaySession } from './play-session.ts';

/** How many steps of the solution each hint reveals. */
const STEPS_PER_HINT = 4;
/** The first hints name the rule and the symptom. */
const TEXT_HINT_COUNT = 2;

interface PuzzlePanelProps {
  readonly puzzle: PuzzleView;
  readonly session: PlaySession;
  readonly host: PlayHost;
  /** The value for `grade replay --schedule`, once it matches the session's run. */
  readonly encodedRun: string | undefined;
  readonly hintCount: number;
  readonly onHint: () => void;
}

/** Shows a puzzle's goal, step count and hints. "Par" is the length of the shortest known solution. */
export function PuzzlePanel({ puzzle, session, host, encodedRun, hintCount, onHint }: PuzzlePanelProps): JSX.Element {
  const { name, opening, wrong, goal } = puzzle;
  const { index, cursor } = session.playback;
  const [par, steps, best] = [parOf(puzzle), Math.max(0, session.stepCount - opening), host.bestStepCount(name)];
  const isSolved = index.diagram.ending?.rule !== undefined && cursor.row === index.last;
  useEffect(() => {
    if (isSolved) host.saveBest(name, Math.min(steps, best ?? steps));
  }, [isSolved, steps]);
  const hints = useHints(puzzle, session, hintCount);
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    list.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }, [hints.length]);
  return (
    <section class="puzzle" aria-label="Puzzle">
      <p>
        {wrong} <strong>{goal}</strong>
      </p>
      <div class="puzzle-score">
        <p>
          Par {par} (shortest known solution) · {plural(steps, 'step')} taken
          {best !== undefined && ` · solved in ${best}`}
        </p>
        {!isSolved && (
          <button type="button" aria-keyshortcuts="?" aria-disabled={hintCount >= hintCountOf(puzzle)} onClick={onHint}>
            Hint
          </button>
        )}
      </div>
      <div class="puzzle-solved" role="status">
        {isSolved && encodedRun !== undefined && (
          <>
            <p>
              <strong>
                Solved: par {par}, you took {steps}.
              </strong>{' '}
              {praiseFor(steps, par)}
            </p>
            {host.afterSolving(encodedRun)}
          </>
        )}
      </div>
      {isSolved && <PuzzleFix puzzle={puzzle} />}
      <ol ref={list} aria-live="polite" hidden={isSolved} tabIndex={hints.length > 0 ? 0 : undefined}>
        {hints.map((hint) => (
          <li>{hint}</li>
        ))}
      </ol>
    </section>
  );
}

export function hintCountOf(puzzle: PuzzleView): number {
  return TEXT_HINT_COUNT + Math.ceil(parOf(puzzle) / STEPS_PER_HINT);
}

/** Returns the first hints: the rule, then the symptom, then the solution a few steps at a time. */
function useHints(puzzle: PuzzleView, session: PlaySession, count: number): readonly string[] {
  const { rule, symptom, schedule, opening } = puzzle;
  const [labels, setLabels] = useState<readonly string[]>([]);
  // After a reload, the hints are due before the run is open.
  const needsSolution = count > TEXT_HINT_COUNT && session.status !== undefined;
  useEffect(() => {
    if (needsSolution)
      void session.labelSteps(schedule.slice(0, opening), schedule.slice(opening)).then((all = []) => setLabels(all));
  }, [needsSolution]);
  const crashed = schedule.slice(opening).flatMap(({ choice }) => (choice.do === 'crash' ? [choice.node] : []));
  const crashes = crashed.length === 0 ? 'no server crashes' : `${[...new Set(crashed)].join(' and ')} crashes`;
  const stepHints = Array.from({ length: Math.ceil(labels.length / STEPS_PER_HINT) }, (_, i) => {
    const steps = labels.slice(i * STEPS_PER_HINT, (i + 1) * STEPS_PER_HINT);
    return `${i === 0 ? 'First steps' : 'Next steps'}: ${steps.join('; ')}.`;
  });
  return [`Rule to violate: ${rule}.`, `${symptom} In the known solution, ${crashes}.`, ...stepHints].slice(0, count);
}

function praiseFor(steps: number, par: number): string {
  if (steps < par) return 'That is shorter than the best known solution.';
  return steps === par ? 'That matches the best known solution.' : 'A shorter solution exists.';
}

/** Explains a solved puzzle's bug. The code is folded until the learner has solved the task. */
function PuzzleFix({ puzzle }: { readonly puzzle: PuzzleView }): JSX.Element {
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
