import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { PathView } from '../../report/views/path-view.ts';
import type { Playback } from '../cluster/playback.ts';
import { RecentEvents } from '../cluster/recent-events.tsx';
import type { CodeMarks } from '../cluster/code-marks.ts';
import { addDivider } from '../viewer/divider.ts';

interface PathPanelProps {
  readonly playback: Playback;
  readonly marks: CodeMarks;
  readonly path: PathView | undefined;
}

/** Lists the lines of the chosen event and the events before it, on a page without an editor. */
export function PathPanel({ playback, marks, path }: PathPanelProps): JSX.Element {
  const { index, cursor, isMoving } = playback;
  const side = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const divider =
      side.current && addDivider(side.current, { name: 'path', label: 'Width of the code', edge: 'left' });
    return () => divider?.remove();
  }, []);
  return (
    <div ref={side} id="path-side" class="path-side">
      <section class="path-panel" tabIndex={0} aria-label="Your code in this event">
        <p>
          <b>{path?.title ?? (isMoving ? 'Pause at an event to see what your code did.' : 'Recording your code…')}</b>
        </p>
        {path?.rows.map(({ gutter, indent, text, note }) => (
          <div translate={false}>
            <code>{`${gutter.slice(2)} ${indent}${text}`}</code> {note !== '' && <span>← {note}</span>}
          </div>
        ))}
        {path?.isShortened && <p>The middle of this long path is left out.</p>}
      </section>
      {!isMoving && <RecentEvents index={index} marks={marks} beforeRow={cursor.row} />}
    </div>
  );
}
