import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Diagram } from '../../../explain/diagram/diagram.ts';
import { CODE_NAMES } from '../../../learning/report/views/code-names.ts';
import type { ShownCause } from './caption.tsx';
import { ClusterView, type ClusterViewProps } from './cluster-view.tsx';
import { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { useChanges } from './hooks.ts';
import { rowForViolationKey } from './keys.ts';
import { Playback } from './playback.ts';

/** Opens a finished run. A failing one opens at its faulty call or else at its end, and any other at its start. */
export function playbackOf(diagram: Diagram): Playback {
  const playback = new Playback(new DiagramIndex(diagram));
  playback.moveTo(diagram.fault?.row ?? (diagram.ending ? playback.index.last : 0));
  return playback;
}

interface RecordedRunProps extends Omit<
  ClusterViewProps,
  'menuOf' | 'hasClock' | 'cause' | 'keys' | 'elementRef' | 'children'
> {
  /** What to call the code that ran. By default, it is the learner's. */
  readonly codeName?: string | undefined;
  /** Continues the run from the cursor with the learner's code, if that is possible. */
  readonly onTakeOver?: (() => void) | undefined;
  /** Called when the viewer asks for the run's violation or end. */
  readonly onGoToEnding?: (() => void) | undefined;
  readonly children?: ComponentChildren;
}

/** Shows a run that needs no simulator: a failure from a result, or a lesson's figure. */
export function RecordedRun({ codeName, onTakeOver, onGoToEnding, children, ...view }: RecordedRunProps): JSX.Element {
  const { playback } = view;
  useChanges(playback);
  const { index, cursor } = playback;
  const { ending, fault } = index.diagram;
  const menu = onTakeOver && { commands: [{ label: TAKE_OVER, isRare: false, run: onTakeOver }], details: [] };
  const element = useRef<HTMLDivElement>(null);
  const [jumpCount, setJumpCount] = useState(0);
  useLayoutEffect(() => {
    if (jumpCount > 0 && element.current) revealCaption(element.current);
  }, [jumpCount]);
  const jumpTo = (row: number): void => {
    // In a narrow view, the inspector hides the caption. The focus must not vanish with it.
    if (document.activeElement?.closest('.inspector')) element.current?.focus({ preventScroll: true });
    playback.hold('selection', false);
    playback.goTo(row);
    if (row === index.last) onGoToEnding?.();
    setJumpCount(jumpCount + 1);
  };
  const jumpButton = (label: string, row: number): JSX.Element => (
    <button
      type="button"
      aria-pressed={cursor.row === row}
      {...(row === rowForViolationKey(playback) && { 'title': `${label} (v)`, 'aria-keyshortcuts': 'v' })}
      onClick={() => jumpTo(row)}
    >
      {label}
    </button>
  );
  return (
    <ClusterView
      {...view}
      elementRef={element}
      cause={causeAtCursor(playback, codeName)}
      keys={{ v: () => jumpTo(rowForViolationKey(playback)) }}
      menuOf={menu && (() => Promise.resolve(menu))}
    >
      {fault && fault.row !== index.last && jumpButton('Go to the cause', fault.row)}
      {ending && jumpButton(ending.isEvent ? 'Go to the violation' : 'Go to the end', index.last)}
      {onTakeOver && (
        <button type="button" onClick={onTakeOver}>
          {TAKE_OVER}
        </button>
      )}
      {children}
    </ClusterView>
  );
}

/** Scrolls the caption into sight, clear of the controls, which may stick to the lower edge. */
function revealCaption(view: HTMLElement): void {
  const caption = view.querySelector<HTMLElement>('.cluster-caption');
  const controlsHeight = view.querySelector('.cluster-controls')?.clientHeight ?? 0;
  caption?.style.setProperty('scroll-margin-bottom', `calc(${controlsHeight}px + 0.5rem)`);
  caption?.scrollIntoView({ block: 'nearest' });
}

function causeAtCursor({ index, cursor }: Playback, codeName: string = CODE_NAMES.learner): ShownCause | undefined {
  const { fault } = index.diagram;
  if (fault?.row !== cursor.row || fault.place === undefined) return undefined;
  return {
    place: fault.place,
    facts: [
      [codeName, fault.did],
      ['Correct code', fault.should],
    ],
  };
}

const TAKE_OVER = 'Take over from here';
