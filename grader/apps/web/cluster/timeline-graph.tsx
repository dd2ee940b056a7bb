import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import type { DiagramRow, Partition } from '../../../explain/diagram/diagram.ts';
import { eraClass } from '../../../learning/report/diagram/era-class.ts';
import { routeArrow, routeLost, routeStub, shorten, type Point, type TimelineLayout } from './timeline-layout.ts';
import type { TimelineModel, TimelineRow, TimelineMessage } from './timeline-model.ts';

const GROUP_COLOURS = 3;

export interface TimelinePartProps {
  readonly index: DiagramIndex;
  readonly layout: TimelineLayout;
  readonly model: TimelineModel;
}

/** Draws the partitions, lifelines, messages and marks of the model's rows. It contains no text. */
export function TimelineGraph({ index, layout, model }: TimelinePartProps): JSX.Element {
  const { nodes, partitions } = index.diagram;
  const { first, last, rows, messages } = model;
  const [top, width] = [layout.topOf(first), layout.lifelinesWidth];
  const height = layout.topOf(last + 1) - top;
  return (
    <svg
      class="timeline-graph"
      width={width}
      height={height}
      viewBox={`0 ${top} ${width} ${height}`}
      aria-hidden="true"
    >
      <g>
        {partitions
          .filter(({ from, to }) => from <= last && to > first)
          .map((partition) => (
            <Sides layout={layout} partition={{ ...partition, to: Math.min(partition.to, last + 1) }} />
          ))}
      </g>
      {nodes.map((_, node) => (
        <Lifeline index={index} layout={layout} model={model} node={node} />
      ))}
      <g>
        {messages.map((message) => {
          const { from, receiver, label } = message.arrow;
          const key = `${from} ${receiver} ${message.endRow} ${label}`;
          return <TimelineArrow key={key} index={index} layout={layout} message={message} />;
        })}
      </g>
      <g>
        {rows.map((row) => (
          <Mark key={row.row} index={index} layout={layout} {...row} />
        ))}
      </g>
    </svg>
  );
}

/** Shades the servers that can reach each other in one colour, or all servers if the cut links form no groups. */
function Sides({ layout, partition }: { readonly layout: TimelineLayout; readonly partition: Partition }): JSX.Element {
  const { from, to, groups } = partition;
  const { column, lifelinesWidth } = layout;
  const extent = { y: layout.topOf(from), height: layout.topOf(to) - layout.topOf(from) };
  if (!groups) return <rect class="timeline-side" width={lifelinesWidth} {...extent} />;
  return (
    <>
      {groups.map((group, node) => {
        if (groups[node - 1] === group) return null;
        const end = groups.findIndex((other, i) => i > node && other !== group);
        const width = ((end < 0 ? groups.length : end) - node) * column - 4;
        const name = `timeline-side is-group-${group % GROUP_COLOURS}`;
        return <rect class={name} x={node * column + 2} width={width} {...extent} />;
      })}
    </>
  );
}

/** Draws a node's line in the colours of its eras: thick while it leads, and dotted while it is down. */
function Lifeline({ index, layout, model, node }: TimelinePartProps & { readonly node: number }): JSX.Element {
  const segments = index.segmentsOf(node, model.first - 1, model.last);
  const isFaulty = index.diagram.nodes[node]?.faulty !== undefined;
  // Segments that look alike form one line, so that its dashes are even.
  const stretches = segments
    .map(({ from, nodeState: { eraRole, condition } }) => ({
      from: Math.max(from, model.first - 1, 0),
      look: `is-${condition === 'up' ? (eraRole?.role ?? 'follows') : condition} ${eraClass(eraRole?.era)}`,
    }))
    .filter(({ look }, i, all) => look !== all[i - 1]?.look);
  return (
    <g>
      {stretches.map(({ from, look }, i) => {
        const [[x, y1], [, y2]] = [
          layout.pointOf(node, from),
          layout.pointOf(node, stretches[i + 1]?.from ?? model.last + 1),
        ];
        return <line class={`timeline-life ${look}${isFaulty ? ' is-faulty' : ''}`} x1={x} x2={x} y1={y1} y2={y2} />;
      })}
    </g>
  );
}

function Mark({
  index,
  layout,
  row,
  relation,
  isWrong,
}: Omit<TimelinePartProps, 'model'> & TimelineRow): JSX.Element | null {
  const { node, mark, writes } = index.diagram.rows[row] as DiagramRow;
  if (node === undefined) return null;
  const [x, y] = layout.pointOf(node, row);
  return (
    <g
      class={`timeline-mark is-${mark} is-${relation}${isWrong ? ' is-wrong' : ''}`}
      transform={`translate(${x} ${y})`}
    >
      {isWrong && <circle class="timeline-alarm" r={8} />}
      {mark === 'crash' ? (
        <Cross at={[0, 0]} size={10} />
      ) : mark === 'timer' || mark === 'client' ? (
        <rect x={-4} y={-4} width={8} height={8} transform={mark === 'client' ? 'rotate(45)' : undefined} />
      ) : (
        <circle r={4.5} />
      )}
      {writes && <line x1={-5} x2={5} y1={8} y2={8} />}
    </g>
  );
}

/** The arrowhead's size, and its distance from the centre of the receiver's mark. */
const HEAD = { length: 7, halfWidth: 3, gap: 5 };

interface TimelineArrowProps {
  readonly index: DiagramIndex;
  readonly layout: TimelineLayout;
  readonly message: TimelineMessage;
}

/** Draws a message: an arrow if it is delivered, a dashed line to a cross if it is lost, and otherwise a stub. */
function TimelineArrow({ index, layout, message }: TimelineArrowProps): JSX.Element {
  const { arrow, relation, outcome } = message;
  const shape = useMemo(() => shapeOf(index, layout, message), [arrow, layout]);
  return <g class={`timeline-arrow is-${outcome} is-${relation}`}>{shape}</g>;
}

function Cross({ at: [x, y], size }: { readonly at: Point; readonly size: number }): JSX.Element {
  return <path d={`M${x - size / 2} ${y - size / 2}l${size} ${size}m0 ${-size}l${-size} ${size}`} />;
}

function shapeOf(
  index: DiagramIndex,
  layout: TimelineLayout,
  { arrow, outcome, endRow }: TimelineMessage,
): JSX.Element {
  const [start, end] = [layout.pointOf(arrow.sender, arrow.from), layout.pointOf(arrow.receiver, endRow)];
  if (outcome === 'pending') return <polyline points={format(routeStub(start, end[0], layout))} />;
  if (outcome === 'lost') {
    const route = routeLost(start, end);
    return (
      <>
        <polyline points={format(route)} />
        <Cross at={route.at(-1) as Point} size={6} />
      </>
    );
  }
  const marks = index.diagram.rows
    .slice(arrow.from + 1, endRow)
    .flatMap(({ node }, i) => (node === undefined ? [] : [layout.pointOf(node, arrow.from + 1 + i)]));
  const route = shorten(routeArrow(start, end, marks, layout), HEAD.gap);
  const shaft = shorten(route, HEAD.length - 1);
  return (
    <>
      <polyline points={format(shaft)} />
      <polygon points={format(arrowhead(shaft.at(-1) as Point, route.at(-1) as Point))} />
    </>
  );
}

function arrowhead([x, y]: Point, tip: Point): readonly Point[] {
  const length = Math.hypot(tip[0] - x, tip[1] - y) || 1;
  const [dx, dy] = [(tip[0] - x) / length, (tip[1] - y) / length];
  const corner = (offset: number): Point => [
    tip[0] - dx * HEAD.length - dy * offset,
    tip[1] - dy * HEAD.length + dx * offset,
  ];
  return [tip, corner(HEAD.halfWidth), corner(-HEAD.halfWidth)];
}

function format(points: readonly Point[]): string {
  return points.map(([x, y]) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ');
}
