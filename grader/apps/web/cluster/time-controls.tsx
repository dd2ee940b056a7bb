import type { JSX } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { eraClass } from '../../../learning/report/diagram/era-class.ts';
import { CodeSymbol, type CodeMarks } from './code-marks.tsx';
import { SPEEDS, type Playback } from './playback.ts';
import { sentenceOf } from '../../../explain/diagram/sentence.ts';

const MARKS_MAX = 40;
const ICONS = {
  run: 'M4 2l10 6-10 6z',
  pause: 'M3 2h4v12H3zM9 2h4v12H9z',
  replay: 'M8 1v2.1A5.5 5.5 0 1 1 2.5 8.6h2A3.5 3.5 0 1 0 8 5.1V7L4 4z',
  back: 'M3 3h2v10H3zM13 3v10L6 8z',
  forward: 'M11 3h2v10h-2zM3 3l7 5-7 5z',
};
const CODE_JUMPS = [
  { direction: -1, name: 'Previous event in which your code ran', key: '[' },
  { direction: 1, name: 'Next event in which your code ran', key: ']' },
] as const;

interface TimeControlsProps {
  readonly playback: Playback;
  /** False in a puzzle, where time moves only by the player's steps. */
  readonly hasClock: boolean;
  /** Called before the user moves the cursor. */
  readonly onMove: () => void;
  readonly marks: CodeMarks | undefined;
  readonly onJumpToCode: (direction: -1 | 1) => void;
}

export function TimeControls({ playback, hasClock, marks, onMove, onJumpToCode }: TimeControlsProps): JSX.Element {
  const { index, cursor, firstRow, isPaused, isFinished, hasNext, speed, timeMs } = playback;
  const [icon, label] = !isPaused
    ? ([ICONS.pause, 'Pause'] as const)
    : isFinished
      ? ([ICONS.replay, 'Replay'] as const)
      : ([ICONS.run, 'Run'] as const);
  const move = (action: () => void): void => {
    onMove();
    action();
  };
  const latestMove = useRef(move);
  latestMove.current = move;
  const time = `${Math.floor(timeMs)} ms`;
  const sliderMarks = useMemo(
    () => <Marks index={index} firstRow={firstRow} onPick={(row) => latestMove.current(() => playback.goTo(row))} />,
    [index, index.version, firstRow],
  );
  return (
    <div class="time-controls" role="group" aria-label="Time">
      {hasClock && (
        <button
          type="button"
          class="is-primary time-run"
          aria-keyshortcuts="Space"
          onClick={() => move(() => (isPaused ? playback.run() : playback.pause()))}
        >
          <Icon path={icon} /> {label}
        </button>
      )}
      <button
        type="button"
        aria-label={hasClock ? 'Step back' : undefined}
        title="Step back (←)"
        aria-disabled={cursor.row <= firstRow}
        onClick={() => move(() => playback.goTo(cursor.row - 1))}
      >
        <Icon path={ICONS.back} /> {!hasClock && 'Undo'}
      </button>
      <button
        type="button"
        aria-label={hasClock ? 'Step forward' : undefined}
        title="Step forward (→)"
        aria-disabled={!hasNext}
        onClick={() => move(() => playback.stepForward())}
      >
        <Icon path={ICONS.forward} /> {!hasClock && 'Redo'}
      </button>
      {marks &&
        CODE_JUMPS.map(({ direction, name, key }) => (
          <button
            key={key}
            type="button"
            class="time-jump"
            aria-label={name}
            aria-keyshortcuts={key}
            title={`${name} (${key})`}
            aria-disabled={marks.next(cursor.row, direction, firstRow) === undefined}
            onClick={() => onJumpToCode(direction)}
          >
            {direction < 0 && '‹'}
            <CodeSymbol />
            {direction > 0 && '›'}
          </button>
        ))}
      <div class="time-slider">
        {sliderMarks}
        <input
          type="range"
          min={firstRow}
          max={index.last}
          value={cursor.row}
          aria-label="Position in the run"
          aria-valuetext={
            playback.isMoving ? 'running' : `Step ${cursor.row - firstRow} of ${index.last - firstRow}, ${time}`
          }
          onInput={({ currentTarget }) => move(() => playback.goTo(currentTarget.valueAsNumber))}
        />
      </div>
      <span class="time-now">{time}</span>
      {hasClock && (
        <select
          aria-label="Speed"
          value={speed}
          onChange={({ currentTarget }) => playback.setSpeed(Number(currentTarget.value))}
        >
          {SPEEDS.map((one) => (
            <option key={one} value={one}>
              {one}×
            </option>
          ))}
        </select>
      )}
    </div>
  );
}

function Icon({ path }: { readonly path: string }): JSX.Element {
  return (
    <svg viewBox="0 0 16 16" width="14" height="14" fill="currentColor" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}

interface MarksProps {
  readonly index: DiagramIndex;
  readonly firstRow: number;
  readonly onPick: (row: number) => void;
}

/** Marks elections, crashes, changes of the links, the faulty call and the failure above the slider. */
function Marks({ index, firstRow, onPick }: MarksProps): JSX.Element {
  const { ending, fault } = index.diagram;
  const marks: readonly { readonly row: number; readonly kind: string; readonly era?: number }[] = [
    ...index.milestones.filter(({ row }) => row >= firstRow).slice(-MARKS_MAX),
    ...(fault ? [{ row: fault.row, kind: 'cause' }] : []),
    ...(ending ? [{ row: index.last, kind: 'failure' }] : []),
  ];
  return (
    <div class="time-marks" aria-hidden="true">
      {marks.map(({ row, kind, era }) => (
        <span
          class={`time-mark is-${kind} ${eraClass(era)}`}
          onPointerEnter={({ currentTarget }) => (currentTarget.title = sentenceOf(index, row))}
          onClick={() => onPick(row)}
          style={{ left: `${(100 * (row - firstRow)) / (index.last - firstRow || 1)}%` }}
        />
      ))}
    </div>
  );
}
