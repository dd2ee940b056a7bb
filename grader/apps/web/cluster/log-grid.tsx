import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Tally } from '../../../explain/diagram/diagram.ts';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { eraClass } from '../../../learning/report/diagram/era-class.ts';
import { gridAt, type EntryStatus, type Grid, type GridEntry } from '../../../explain/diagram/grid-model.ts';
import { useSize } from './hooks.ts';
import { Value } from './values.tsx';

/** The symbols that can be attached to a place in a log, by the field of its row that has the index. */
const MARKS = {
  matchIndex: { symbol: 'm', name: 'matchIndex', look: 'is-match' },
  nextIndex: { symbol: 'n', name: 'nextIndex', look: 'is-next' },
  offendingIndex: { symbol: '✗', name: 'the rule is violated here', look: 'is-offending' },
} as const;
type MarkKind = keyof typeof MARKS;
const MARK_KINDS = Object.keys(MARKS) as readonly MarkKind[];

/** Shows every node's log under one row of indexes, or else its promises, votes and tallies. */
export function LogGrid({ index, row }: { readonly index: DiagramIndex; readonly row: number }): JSX.Element {
  const grid = gridAt(index, row);
  const { log, indexes, lastIndex, valueNames, places, rows } = grid;
  const hasNotes = rows.some(({ note }) => note !== '');
  const hasOffender = rows.some(({ offendingIndex = NaN }) => indexes.includes(offendingIndex));
  const scroller = useRef<HTMLDivElement>(null);
  const { width } = useSize(scroller);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (!element || (!log && places.length === 0)) return;
    // The newest entries and votes are on the right. Empty columns may stay out of view.
    const spareWidth =
      Math.max(0, (indexes.at(-1) ?? 0) - lastIndex - 1) * (element.querySelector('tbody td')?.clientWidth ?? 0);
    element.scrollLeft = element.scrollWidth - element.clientWidth - spareWidth;
    const offender = element.querySelector('.is-offending')?.parentElement;
    if (offender) element.scrollLeft = offender.offsetLeft - element.clientWidth / 2;
  }, [hasOffender, lastIndex, places.at(-1), width]);
  return (
    <div class={`log-grid${hasLeaderMarks(index, grid) ? ' has-marks' : ''}`}>
      <div ref={scroller} class="log-scroller" tabIndex={0} role="group" aria-label={log ? 'Logs' : 'Votes'}>
        <table translate={false}>
          <thead>
            <tr>
              <th scope="col">{log?.unit ?? <span class="unseen">Node</span>}</th>
              {[...indexes, ...valueNames, ...places].map((name) => (
                <th key={name} scope="col" class={typeof name === 'number' ? undefined : 'is-named'}>
                  {String(name).replaceAll(', ', '\n')}
                </th>
              ))}
              {hasNotes && <td class="log-note" />}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ id, isDown, entries, values, tallies, note, ...marked }) => (
              <tr key={id} class={isDown ? 'is-down' : undefined}>
                <th scope="row">{id}</th>
                {entries.map((entry, i) => (
                  <td key={indexes[i]} class="log-place">
                    <Entry entry={entry} />
                    {MARK_KINDS.map((kind) => marked[kind] === indexes[i] && <Mark key={kind} kind={kind} />)}
                  </td>
                ))}
                {values.map((value, i) => (
                  <td key={valueNames[i]} class="is-named">
                    <Value value={value} />
                  </td>
                ))}
                {tallies.map((tally, i) => (
                  <td key={places[i]} class="is-named">
                    {tally && <TallyCell tally={tally} />}
                  </td>
                ))}
                {hasNotes && <td class="log-note">{note}</td>}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Legend grid={grid} hasOffender={hasOffender} aliases={index.diagram.aliases ?? []} />
    </div>
  );
}

/** Whether any leader of the run has marks, so that the grid keeps its height between two leaders. */
function hasLeaderMarks(index: DiagramIndex, { leader }: Grid): boolean {
  const { rows } = index.diagram;
  return (
    leader !== undefined ||
    index.milestones.some(({ row }) => index.at(rows[row]?.node ?? -1, row).summary?.peerIndexes)
  );
}

function Entry({ entry }: { readonly entry: GridEntry | undefined }): JSX.Element {
  if (!entry) return <span class="log-entry" />;
  const { text, era, status } = entry;
  return (
    <span class={`log-entry is-${status} ${eraClass(era)}`}>
      {text}
      <span class="unseen">, {status}</span>
    </span>
  );
}

function Mark({ kind }: { readonly kind: MarkKind }): JSX.Element {
  const { symbol, name, look } = MARKS[kind];
  return <span class={`log-mark ${look}`} role="img" aria-label={name} data-symbol={symbol} />;
}

function TallyCell({ tally }: { readonly tally: Tally }): JSX.Element {
  return (
    <>
      {tally.values.map(({ value, voters }) => (
        <span class="log-tally" title={voters.join(' ')}>
          {value} <span aria-hidden="true">{'●'.repeat(voters.length)}</span>
          <span class="unseen">from {voters.join(', ')}</span>
        </span>
      ))}
    </>
  );
}

interface LegendProps {
  readonly grid: Grid;
  readonly hasOffender: boolean;
  readonly aliases: readonly { readonly name: string; readonly value: string }[];
}

function Legend({ grid, hasOffender, aliases }: LegendProps): JSX.Element {
  const { log, places, rows, hasStoredLogs, tallyLegend, leader } = grid;
  const hasStatus = (status: EntryStatus): boolean =>
    rows.some(({ entries }) => entries.some((entry) => entry?.status === status));
  // The first three come and go within moments, and the legend should stand still.
  const statuses: readonly (readonly [EntryStatus, string | false])[] = [
    ['committed', log?.committedName ?? 'committed'],
    ['uncommitted', hasStoredLogs && 'stored'],
    ['unwritten', hasStoredLogs && 'not on disk yet'],
    ['snapshot', hasStatus('snapshot') && 'in a snapshot'],
    ['omitted', hasStatus('omitted') && 'not shown'],
  ];
  const values = new Set(
    rows.flatMap(({ tallies }) => tallies.flatMap((tally) => tally?.values.map(({ value }) => value) ?? [])),
  );
  return (
    <p class="log-legend">
      {log && <span>{log.legend}</span>}
      {statuses.map(
        ([status, name]) =>
          log &&
          name && (
            <span key={status}>
              <span class={`log-entry is-${status}`} /> {name}
            </span>
          ),
      )}
      {leader !== undefined && (
        <span class="log-leader-key">
          {leader}'s <Mark kind="matchIndex" /> matchIndex and <Mark kind="nextIndex" /> nextIndex
        </span>
      )}
      {hasOffender && (
        <span>
          <Mark kind="offendingIndex" /> {MARKS.offendingIndex.name}
        </span>
      )}
      {places.length > 0 && <span>● a vote that the node has received or cast. {tallyLegend}</span>}
      {aliases
        .filter(({ name }) => values.has(name))
        .map(({ name, value }) => (
          <span key={name} translate={false}>
            {name} = {value}
          </span>
        ))}
    </p>
  );
}
