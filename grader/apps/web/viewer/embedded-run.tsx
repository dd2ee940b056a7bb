import type { JSX, RefObject } from 'preact';
import { useErrorBoundary, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { NamedDiagram } from '../../../explain/diagram/diagram.ts';
import { usePrinting } from '../cluster/printing.ts';
import { playbackOf, RecordedRun } from '../cluster/recorded-run.tsx';
import { usePageKeys } from './page-keys.ts';
import { RunComparison } from './run-comparison.tsx';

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
      <RecordedRun playback={playback} label="Recorded run" />
    </>
  );
}
