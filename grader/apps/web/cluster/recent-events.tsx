import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { sentenceOf } from '../../../explain/diagram/sentence.ts';
import { CodeSymbol, type CodeMarks } from './code-marks.tsx';
import { importanceOf } from './importance.ts';
import { numberOf } from './timeline-rows.tsx';

/** A run can have thousands of events, so the list grows by this many when the reader nears its end. */
const BATCH_SIZE = 80;

interface RecentEventsProps {
  readonly index: DiagramIndex;
  readonly marks: CodeMarks | undefined;
  readonly beforeRow: number;
}

/** Lists the events that mattered before a row, newest first. Only a wide view has room for it. */
export function RecentEvents({ index, marks, beforeRow }: RecentEventsProps): JSX.Element {
  const [countMax, setCountMax] = useState(BATCH_SIZE);
  const rows: number[] = [];
  for (let row = beforeRow - 1; row >= 1 && rows.length < countMax; row--)
    if (importanceOf(index, row) > 0) rows.push(row);
  const followScroll = ({ scrollTop, scrollHeight, clientHeight }: Element): void => {
    if (scrollTop === 0) setCountMax(BATCH_SIZE);
    else if (scrollHeight - scrollTop < 2 * clientHeight) setCountMax(rows.length + BATCH_SIZE);
  };
  return (
    <ol
      class="recent-events"
      aria-label="Earlier events"
      translate={false}
      tabIndex={rows.length > 0 ? 0 : undefined}
      onScroll={({ currentTarget }) => followScroll(currentTarget)}
    >
      {rows.map((row) => (
        <li key={row}>
          <span class="event-number">{numberOf(index.diagram.rows[row])}</span>{' '}
          <span class="recent-time">{index.diagram.rows[row]?.at} ms</span>{' '}
          <span class="event-code">{marks?.has(row) && <CodeSymbol />}</span> <span>{sentenceOf(index, row)}</span>
        </li>
      ))}
    </ol>
  );
}
