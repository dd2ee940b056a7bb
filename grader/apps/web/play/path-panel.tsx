import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { notesOf } from '../../../learning/report/views/failure/origin-view.ts';
import type { PathView } from '../../../learning/report/views/failure/path-view.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import type { Playback } from '../cluster/playback.ts';
import { RecentEvents } from '../cluster/recent-events.tsx';
import type { CodeMarks } from '../cluster/code-marks.tsx';
import { addDivider } from '../viewer/divider.ts';

type Highlight = (text: string) => readonly (readonly (string | Node)[])[];

interface PathPanelProps {
  readonly playback: Playback;
  readonly marks: CodeMarks;
  readonly path: PathView | undefined;
}

/** Lists the lines of the chosen event and the events before it, on a page without an editor. */
export function PathPanel({ playback, marks, path }: PathPanelProps): JSX.Element {
  const { index, cursor, isMoving } = playback;
  const side = useRef<HTMLDivElement>(null);
  const [highlighter, setHighlighter] = useState<{ readonly highlightLines: Highlight }>();
  useEffect(() => {
    // The parser is large. Without it, the code has no colours.
    import('../viewer/highlight-lines.ts').then(setHighlighter, () => undefined);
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
        {path?.rows.map((row) => (
          <div translate={false}>
            <Code
              prefix={`${row.gutter.slice(2)} ${row.indent}`}
              text={row.text}
              highlight={highlighter?.highlightLines}
            />{' '}
            {notesOf(row).map((note) => (
              <span>← {note} </span>
            ))}
          </div>
        ))}
        {path?.isShortened && <p>{TEXT.middleOmitted}</p>}
      </section>
      {!isMoving && <RecentEvents index={index} marks={marks} beforeRow={cursor.row} />}
    </div>
  );
}

interface CodeProps {
  readonly prefix: string;
  readonly text: string;
  readonly highlight: Highlight | undefined;
}

function Code({ prefix, text, highlight }: CodeProps): JSX.Element {
  const element = useRef<HTMLElement>(null);
  useLayoutEffect(
    () => element.current?.replaceChildren(prefix, ...(highlight?.(text).flat() ?? [text])),
    [prefix, text, highlight],
  );
  return <code ref={element} />;
}
