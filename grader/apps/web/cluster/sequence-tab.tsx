import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { eraClass } from '../../../learning/report/diagram/era-class.ts';
import { CODE_SYMBOL_MEANING, CodeSymbol, type CodeMarks } from './code-marks.tsx';
import { useSize, usePrinting } from './hooks.ts';
import type { Selection } from './inspector.tsx';
import { TimelineGraph } from './timeline-graph.tsx';
import { TimelineLayout, type RowRange } from './timeline-layout.ts';
import { timelineAt } from './timeline-model.ts';
import { TimelineRows } from './timeline-rows.tsx';
import { DEFAULT_ROLES } from './frame.ts';

/** Extra rows that are drawn above and below the visible ones. */
const OVERSCAN_ROWS = 8;
/** How many rows stay visible around the cursor. The legend may cover the lowest. */
const MARGIN_ROWS = { above: 1, below: 2 };
/** On paper, the width in pixels and the most rows. */
const PAPER = { width: 680, rows: 400 };

export interface SequenceTabProps {
  readonly index: DiagramIndex;
  /** The index's version, which changes whenever the run grows or is replaced. */
  readonly version: number;
  readonly marks: CodeMarks | undefined;
  readonly row: number;
  readonly onPick: (row: number) => void;
  readonly onSelect: (selection: Selection) => void;
}

/** Shows a run as a sequence diagram that follows the cursor. Only the rows near the visible ones are drawn. */
export function SequenceTab({ index, version, marks, row, onPick, onSelect }: SequenceTabProps): JSX.Element {
  const { nodes, fault } = index.diagram;
  const [element, scroller] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  const { width, height } = useSize(element);
  const isPrinting = usePrinting();
  const layout = useMemo(
    () => new TimelineLayout(index.diagram, isPrinting ? PAPER.width : width),
    [nodes.length, fault?.row, fault?.should, width, isPrinting],
  );
  const [topRow, setTopRow] = useState(row);
  const updateTopRow = (): void => setTopRow(layout.rowAt(scroller.current?.scrollTop ?? 0));
  useLayoutEffect(() => {
    if (scroller.current) reveal(scroller.current, layout, row);
    updateTopRow();
  }, [row, layout, height]);

  const { first, last } = isPrinting
    ? printedRows(index, row)
    : clamp(index, topRow - OVERSCAN_ROWS, topRow + Math.ceil(height / layout.row) + OVERSCAN_ROWS);
  const model = useMemo(() => timelineAt(index, row, { first, last }), [index, version, row, first, last]);
  const extent = isPrinting ? { first, last } : { first: 0, last: index.last };
  const top = layout.topOf(extent.first);
  const lastNumber = index.diagram.rows.findLast(({ number }) => number !== undefined)?.number ?? 0;
  return (
    <div
      ref={element}
      class={`timeline${layout.hasTwoLines ? ' has-two-lines' : ''}`}
      style={{
        '--column': `${layout.column}px`,
        '--row': `${layout.row}px`,
        '--lifelines': `${layout.lifelinesWidth}px`,
        '--number': `${String(lastNumber).length + 1.5}ch`,
        '--min-width': `${layout.minWidth}px`,
      }}
    >
      <Headings index={index} row={row} onSelect={onSelect} />
      <div
        ref={scroller}
        class="timeline-scroller"
        tabIndex={0}
        role="group"
        aria-label="Timeline"
        onScroll={updateTopRow}
      >
        <div class="timeline-run" style={{ height: `${layout.topOf(extent.last + 1) - top}px` }}>
          <div class="timeline-drawn" style={{ top: `${layout.topOf(first) - top}px` }}>
            <TimelineRows index={index} layout={layout} model={model} marks={marks} onPick={onPick} />
            <TimelineGraph index={index} layout={layout} model={model} />
          </div>
        </div>
        <Legend index={index} marks={marks} first={first} last={last} />
      </div>
    </div>
  );
}

/** Names each lifeline, and shows the node's role at the cursor as the ring does. */
function Headings({ index, row, onSelect }: Pick<SequenceTabProps, 'index' | 'row' | 'onSelect'>): JSX.Element {
  return (
    <div class="timeline-headings" translate={false}>
      {index.diagram.nodes.map(({ id, faulty }, node) => {
        const { eraRole, condition } = index.at(node, row);
        const isUp = condition === 'up';
        const look = isUp ? `is-${eraRole?.role ?? 'follows'} ${eraClass(eraRole?.era)}` : `is-${condition}`;
        const name = [id, isUp ? eraRole?.text : condition, faulty && `Byzantine: ${faulty}`]
          .filter(Boolean)
          .join(', ');
        return (
          <button
            key={id}
            type="button"
            class={faulty === undefined ? look : `${look} is-faulty`}
            aria-label={name}
            aria-haspopup="dialog"
            title={name}
            onClick={() => onSelect({ kind: 'node', node })}
          >
            <b>{id}</b>
          </button>
        );
      })}
    </div>
  );
}

/** Explains the drawn rows, with the protocol's own words for the roles. */
function Legend({ index, marks, first, last }: RowRange & Pick<SequenceTabProps, 'index' | 'marks'>): JSX.Element {
  const { nodes, partitions } = index.diagram;
  const hasPartitions = partitions.length > 0;
  const states = nodes.flatMap((_, node) => index.segmentsOf(node, first, last).map(({ nodeState }) => nodeState));
  const roles = (['leads', 'runs'] as const).flatMap((standing) => {
    const names = states
      .filter(({ eraRole, condition }) => condition === 'up' && eraRole?.role === standing)
      .map(({ summary }) => summary?.role ?? DEFAULT_ROLES[standing]);
    const line = <line class={`timeline-life is-${standing}`} x1={7} x2={7} y2={12} />;
    return names.length === 0 ? [] : [[[...new Set(names)].join(' or '), line] as const];
  });
  const items = [
    ...roles,
    ['led to this event', <path class="timeline-key-arrow" d="M0 6h13M9 3l4 3-4 3" />],
    ['lost', <path class="timeline-key-loss" d="M0 6h2m1 0h2M7 3l6 6m0-6l-6 6" />],
    ['not delivered', <path class="timeline-key-stub" d="M0 4l14 4" />],
    ...(hasPartitions ? [['partition', <rect class="timeline-side" width={14} height={12} />] as const] : []),
  ] as const;
  return (
    <p class="timeline-legend" aria-hidden="true">
      {marks && (
        <span>
          <CodeSymbol /> {CODE_SYMBOL_MEANING}
        </span>
      )}
      {items.map(([text, shape]) => (
        <span key={text}>
          <svg width={14} height={12}>
            {shape}
          </svg>
          {text}
        </span>
      ))}
    </p>
  );
}

/** Scrolls just enough to show a row that is near the visible ones, and centres any other. */
function reveal(scroller: HTMLElement, layout: TimelineLayout, row: number): void {
  const { scrollTop, clientHeight } = scroller;
  const [top, bottom] = [layout.topOf(row), layout.topOf(row + 1)];
  const [highest, lowest] = [
    top - MARGIN_ROWS.above * layout.row,
    bottom + MARGIN_ROWS.below * layout.row - clientHeight,
  ];
  const nearest = Math.min(highest, Math.max(lowest, scrollTop));
  scroller.scrollTop = Math.abs(nearest - scrollTop) > clientHeight / 2 ? (top + bottom - clientHeight) / 2 : nearest;
}

/** Returns the whole run, or the part of a long one around the cursor. */
function printedRows(index: DiagramIndex, row: number): RowRange {
  const first = Math.max(0, Math.min(row - PAPER.rows / 2, index.last - PAPER.rows));
  return clamp(index, first, first + PAPER.rows);
}

function clamp(index: DiagramIndex, first: number, last: number): RowRange {
  return { first: Math.max(0, Math.min(first, index.last)), last: Math.min(last, index.last) };
}
