import type { ComponentChildren, JSX } from 'preact';
import type { Diagram } from '../../../explain/diagram/diagram.ts';
import { ClusterView, type ClusterViewProps } from './cluster-view.tsx';
import { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { useChanges } from './hooks.ts';
import { Playback } from './playback.ts';

/** Opens a finished run. A failing one opens at its faulty call or else at its end, and any other at its start. */
export function playbackOf(diagram: Diagram): Playback {
  const playback = new Playback(new DiagramIndex(diagram));
  playback.moveTo(diagram.fault?.row ?? (diagram.ending ? playback.index.last : 0));
  return playback;
}

interface RecordedRunProps extends Omit<ClusterViewProps, 'menuOf' | 'hasClock' | 'children'> {
  /** Continues the run from the cursor with the learner's code, if that is possible. */
  readonly onTakeOver?: (() => void) | undefined;
  /** Called when the viewer asks for the run's violation or end. */
  readonly onGoToEnding?: (() => void) | undefined;
  readonly children?: ComponentChildren;
}

/** Shows a run that needs no simulator: a failure from a result, or a lesson's figure. */
export function RecordedRun({ onTakeOver, onGoToEnding, children, ...view }: RecordedRunProps): JSX.Element {
  const { playback } = view;
  useChanges(playback);
  const { index, cursor } = playback;
  const { ending, fault } = index.diagram;
  const menu = onTakeOver && { commands: [{ label: TAKE_OVER, isRare: false, run: onTakeOver }], details: [] };
  const goToEnding = (): void => {
    playback.goTo(index.last);
    onGoToEnding?.();
  };
  return (
    <ClusterView {...view} menuOf={menu && (() => Promise.resolve(menu))}>
      {fault && fault.row !== index.last && (
        <button type="button" aria-pressed={cursor.row === fault.row} onClick={() => playback.goTo(fault.row)}>
          Go to the cause
        </button>
      )}
      {ending && (
        <button type="button" aria-pressed={cursor.row === index.last} onClick={goToEnding}>
          {ending.isEvent ? 'Go to the violation' : 'Go to the end'}
        </button>
      )}
      {onTakeOver && (
        <button type="button" onClick={onTakeOver}>
          {TAKE_OVER}
        </button>
      )}
      {children}
    </ClusterView>
  );
}

const TAKE_OVER = 'Take over from here';
