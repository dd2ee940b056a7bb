import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { routeArrow, routeLost, routeStub, shorten, type Point } from './arrow-route.ts';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import type { TimelineLayout } from './timeline-layout.ts';
import type { TimelineMessage } from './timeline-model.ts';

/** The arrowhead's size, and its distance from the centre of the receiver's mark. */
const HEAD = { length: 7, halfWidth: 3, gap: 5 };

interface TimelineArrowProps {
  readonly index: DiagramIndex;
  readonly layout: TimelineLayout;
  readonly message: TimelineMessage;
}

/** Draws a message: an arrow if it is delivered, a dashed line to a cross if it is lost, and otherwise a stub. */
export function TimelineArrow({ index, layout, message }: TimelineArrowProps): JSX.Element {
  const { arrow, relation, outcome } = message;
  const shape = useMemo(() => shapeOf(index, layout, message), [arrow, layout]);
  return <g class={`timeline-arrow is-${outcome} is-${relation}`}>{shape}</g>;
}

export function Cross({ at: [x, y], size }: { readonly at: Point; readonly size: number }): JSX.Element {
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
