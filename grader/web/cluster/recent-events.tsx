import type { JSX } from 'preact';
import type { DiagramIndex } from '../../harness/diagram/diagram-index.ts';
import { sentenceOf } from '../../harness/diagram/sentence.ts';
import { importanceOf } from './importance.ts';

const EVENTS_SHOWN_MAX = 8;
const ROWS_SEARCHED_MAX = 400;

interface RecentEventsProps {
  readonly index: DiagramIndex;
  readonly beforeRow: number;
}

/** Lists the events that mattered before a row, newest first. Only a wide view has room for it. */
export function RecentEvents({ index, beforeRow }: RecentEventsProps): JSX.Element {
  const rows: number[] = [];
  const firstRow = Math.max(1, beforeRow - ROWS_SEARCHED_MAX);
  for (let row = beforeRow - 1; row >= firstRow && rows.length < EVENTS_SHOWN_MAX; row--)
    if (importanceOf(index, row) > 0) rows.push(row);
  return (
    <ol class="recent-events" aria-label="Earlier events" translate={false}>
      {rows.map((row) => (
        <li key={row}>
          <span>{index.diagram.moments[row]?.at} ms</span> {sentenceOf(index, row)}
        </li>
      ))}
    </ol>
  );
}
