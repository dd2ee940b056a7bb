import type { JSX, RefObject } from 'preact';
import { useErrorBoundary, useLayoutEffect, useRef, useState, useMemo } from 'preact/hooks';
import type { NamedDiagram, Diagram } from '../../../explain/diagram/diagram.ts';
import { usePrinting } from '../cluster/hooks.ts';
import { isReservedKey, timeActionFor } from '../cluster/keys.ts';
import type { Playback } from '../cluster/playback.ts';
import { playbackOf, RecordedRun } from '../cluster/recorded-run.tsx';

interface Runs {
  readonly first: NamedDiagram;
  /** Another run of the same seed, to compare with. */
  readonly second: NamedDiagram | undefined;
}

interface EmbeddedRunProps extends Runs {
  /** Called if the diagram can't be drawn. */
  readonly onError: (error: unknown) => void;
}

/** Shows a run in a report. A page may have many, so each is drawn only when it nears the viewport or is printed. */
export function EmbeddedRun({ onError, ...runs }: EmbeddedRunProps): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(false);
  const isPrinting = usePrinting();
  const [error] = useErrorBoundary(onError) as [unknown, unknown];
  useLayoutEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && setNear(true),
      { rootMargin: '100%' },
    );
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  if (error) return <p class="notice">This run's diagram is damaged. Grade the task again to draw a new one.</p>;
  return (
    <div ref={element} class="viewer-run">
      {(isNear || isPrinting) && <DrawnRun frame={element} {...runs} />}
    </div>
  );
}

function DrawnRun({ first, second, frame }: Runs & { readonly frame: RefObject<Element | null> }): JSX.Element {
  const [playback] = useState(() => playbackOf(first.diagram));
  usePageKeys(frame, playback);
  return (
    <>
      {second && <RunComparison playback={playback} first={first} second={second} />}
      <RecordedRun playback={playback} label="Recorded run" codeName={first.name || undefined} />
    </>
  );
}

interface RunComparisonProps {
  /** At first, it shows the first run. */
  readonly playback: Playback;
  readonly first: NamedDiagram;
  readonly second: NamedDiagram;
}

/** Switches a playback between two runs of the same seed, and keeps its row. */
function RunComparison({ playback, first, second }: RunComparisonProps): JSX.Element {
  const [shown, setShown] = useState(first);
  const difference = useMemo(() => findFirstDifference(first.diagram, second.diagram), [first, second]);
  const show = (run: NamedDiagram): void => {
    playback.index.apply({ ...run.diagram, firstRow: 0, firstArrow: 0 });
    playback.goTo(playback.cursor.row);
    setShown(run);
  };
  return (
    <div class="viewer-choice" role="group" aria-label="Select a run">
      {[first, second].map((run) => (
        <button type="button" aria-pressed={run === shown} onClick={() => show(run)}>
          {run.name}
        </button>
      ))}
      {difference === undefined ? (
        'The runs are identical.'
      ) : (
        <button type="button" onClick={() => playback.goTo(difference)}>
          First difference
        </button>
      )}
    </div>
  );
}

/** Returns the first row in which two diagrams differ. */
function findFirstDifference(a: Diagram, b: Diagram): number | undefined {
  const length = Math.max(a.rows.length, b.rows.length);
  for (let i = 0; i < length; i++) if (JSON.stringify(a.rows[i]) !== JSON.stringify(b.rows[i])) return i;
  return undefined;
}

/** A run takes its other keys, such as Space, only while it has the focus. */
const PAGE_KEYS: ReadonlySet<string> = new Set(['ArrowLeft', 'ArrowRight', 'j', 'k', 'Home', 'End', 'v']);
/** A run without the focus takes keys only if this many pixels of it are visible. */
const VISIBLE_HEIGHT_MIN = 150;

/** Lets a `.viewer-run` take the keys that move through time, while it is the focused or else the most visible run. */
function usePageKeys(run: RefObject<Element | null>, playback: Playback): void {
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent): void => {
      if (!PAGE_KEYS.has(event.key) || event.defaultPrevented || isReservedKey(event)) return;
      if (runFor(event.target as Element) !== run.current) return;
      event.preventDefault();
      timeActionFor(event, playback, true)?.();
      run.current.scrollIntoView({ block: 'nearest' });
    };
    document.addEventListener('keydown', listener);
    return () => document.removeEventListener('keydown', listener);
  }, [run, playback]);
}

function runFor(target: Element): Element | undefined {
  const [mostVisible] = [...document.querySelectorAll('.viewer-run')]
    .filter((run) => visibleHeight(run) > VISIBLE_HEIGHT_MIN)
    .sort((a, b) => visibleHeight(b) - visibleHeight(a));
  return target.closest('.viewer-run') ?? mostVisible;
}

/** Returns the element's height within the viewport, in pixels. A collapsed element still has a bounding box. */
function visibleHeight(element: Element): number {
  if (!element.checkVisibility()) return 0;
  const { top, bottom } = element.getBoundingClientRect();
  return Math.min(bottom, window.innerHeight) - Math.max(top, 0);
}
