import type { FrameMessage } from './frame.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Positions in pixels, so that text keeps its size on any screen. */
export interface RingLayout {
  readonly centres: readonly Point[];
  readonly radius: number;
  /** Where each node's role is written. */
  readonly labelSides: readonly LabelSide[];
}

export type LabelSide = 'above' | 'below' | 'left' | 'right';

export interface PlacedMessage extends Point {
  readonly message: FrameMessage;
  /** The direction of travel, in degrees. */
  readonly angle: number;
}

/** The room above and below the ring for a node's role. */
const LABEL_HEIGHT = 26;
/** The room for a node's timeout and halo, if its role is beside it. */
const HALO_HEIGHT = 12;
/** In a low area of this width, the roles of the upper and lower servers are beside them, which makes the ring rounder. */
const SIDE_LABELS = { widthMin: 480, heightMax: 340, labelWidth: 88 };
const RADIUS = { min: 22, max: 40 };
const SIDE_MARGIN = 16;
/** A wider ring would have links that are almost parallel. */
const ASPECT_RATIO_MAX = 1.7;
/** A low ring still needs room for labels between its nodes. */
const HALF_WIDTH_MIN = 140;
/** Messages keep to the right of their link. */
const LANE_OFFSET = 11;
/** How far a message may be moved to make room, in pixels. */
const SHIFTS = [0, 11, -11, 22, -22, 33, -33, 44, -44];
const TOKEN = { height: 21, characterWidth: 6.4, padding: 26, dotSize: 14 };

/** Puts the servers on an ellipse with the first at the top, and the clients in a column on its left. */
export function layOutRing(isClient: readonly boolean[], width: number, height: number): RingLayout {
  const clientCount = isClient.filter(Boolean).length;
  const serverCount = isClient.length - clientCount;
  const radius = radiusFor(height / (serverCount > 5 ? 11.5 : 9), width / (clientCount > 0 ? 18 : 15));
  const left = clientCount > 0 ? 2 * radius + 12 : 0;
  const hasSideLabels = width >= SIDE_LABELS.widthMin && height <= SIDE_LABELS.heightMax;
  const halfHeight = Math.max(0, height / 2 - radius - (hasSideLabels ? HALO_HEIGHT : LABEL_HEIGHT));
  // The lowest of three servers are also the outermost.
  const margin = hasSideLabels && serverCount === 3 ? SIDE_LABELS.labelWidth : SIDE_MARGIN;
  const halfWidth = Math.min(
    (width - left) / 2 - radius - margin,
    Math.max(HALF_WIDTH_MIN, halfHeight * ASPECT_RATIO_MAX),
  );
  const middle = { x: (width + left) / 2, y: height / 2 };
  const ring = unitRing(serverCount);
  const servers = ring.map(({ x, y }) => ({
    x: middle.x + x * halfWidth,
    y: middle.y + y * Math.min(halfHeight, halfWidth * 1.25),
  }));
  const clientX = Math.max(radius + 6, middle.x - halfWidth - 5 * radius);
  const clientGap = Math.min((2 * halfHeight) / clientCount, 5 * radius);
  const clients = spread(clientCount, middle.y - halfHeight / 5, clientGap).map((y) => ({ x: clientX, y }));
  const serverSides = ring.map(({ x, y }): LabelSide => {
    if (hasSideLabels && Math.abs(y) > 0.55) return x > 0.01 ? 'right' : 'left';
    return y < -0.01 ? 'above' : 'below';
  });
  const clientSides = clients.map(({ y }): LabelSide => (y < middle.y - 1 ? 'above' : 'below'));
  const labelSides = inNodeOrder(isClient, serverSides, clientSides);
  return { centres: inNodeOrder(isClient, servers, clients), radius, labelSides };
}

/** Puts the clients in a row above the servers, for servers that don't talk to each other. */
export function layOutRows(isClient: readonly boolean[], width: number, height: number): RingLayout {
  const clientCount = isClient.filter(Boolean).length;
  const serverCount = isClient.length - clientCount;
  const radius = radiusFor(height / 9, width / Math.max(15, 2.6 * serverCount));
  const middle = { x: width / 2, y: height / 2 };
  const halfHeight = Math.min(middle.y - radius - LABEL_HEIGHT, width / 2.5);
  const row = (count: number, y: number, gap: number): readonly Point[] =>
    spread(count, middle.x, gap).map((x) => ({ x, y }));
  const clients = row(clientCount, middle.y - halfHeight + radius / 2, width / (clientCount + 1.5));
  const servers = row(serverCount, middle.y + (clientCount > 0 ? halfHeight : 0), width / serverCount);
  const labelSides = isClient.map((is): LabelSide => (is ? 'above' : 'below'));
  return { centres: inNodeOrder(isClient, servers, clients), radius, labelSides };
}

function radiusFor(...limits: readonly number[]): number {
  return Math.round(Math.max(RADIUS.min, Math.min(RADIUS.max, ...limits)));
}

/** Returns evenly spaced coordinates around a centre. */
function spread(count: number, centre: number, gap: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => centre + (i - (count - 1) / 2) * gap);
}

function inNodeOrder<Item>(
  isClient: readonly boolean[],
  servers: readonly Item[],
  clients: readonly Item[],
): readonly Item[] {
  let [server, client] = [0, 0];
  return isClient.map((is) => (is ? clients[client++] : servers[server++]) as Item);
}

/** Returns points in clockwise order that span the square from −1 to 1. */
function unitRing(count: number): readonly Point[] {
  const angles = Array.from({ length: count }, (_, i) => (2 * Math.PI * i) / count - (count === 2 ? Math.PI / 2 : 0));
  const [xs, ys] = [angles.map(Math.sin), angles.map((angle) => -Math.cos(angle))];
  const stretch = (values: readonly number[], value: number): number => {
    const [low, high] = [Math.min(...values), Math.max(...values)];
    return high - low < 0.01 ? 0 : (2 * (value - low)) / (high - low) - 1;
  };
  return xs.map((x, i) => ({ x: stretch(xs, x), y: stretch(ys, ys[i] ?? 0) }));
}

/** Puts each message on its link. Those that travel the same way queue up instead of covering each other. */
export function placeMessages(
  messages: readonly FrameMessage[],
  { centres, radius }: RingLayout,
  isDot: (message: FrameMessage) => boolean,
): readonly PlacedMessage[] {
  const lanes = Map.groupBy(messages, ({ arrow }) => `${arrow.sender} ${arrow.receiver}`);
  const placed = [...lanes.values()].flatMap((lane) => {
    const { sender, receiver } = (lane[0] as FrameMessage).arrow;
    const [from, to] = [centres[sender], centres[receiver]];
    if (!from || !to) return [];
    const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
    const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
    const extentOf = (message: FrameMessage): number =>
      Math.min(widthOf(message, isDot) / Math.abs(dx), TOKEN.height / Math.abs(dy));
    const queue = lane.toSorted((a, b) => a.progress - b.progress || b.index - a.index);
    const distances = queueUp(
      queue.map(({ progress }) => progress),
      queue.map(extentOf),
      radius + 8,
      length - radius - 8,
    );
    return queue.map((message, i) => {
      const distance = distances[i] ?? 0;
      return {
        message,
        x: from.x + dx * distance - dy * LANE_OFFSET,
        y: from.y + dy * distance + dx * LANE_OFFSET,
        angle: (Math.atan2(dy, dx) * 180) / Math.PI,
      };
    });
  });
  return placed.sort((a, b) => a.message.index - b.message.index);
}

/** Moves each message along its link, or else up or down, until it covers no node and no message before it. */
export function separateMessages(
  messages: readonly PlacedMessage[],
  { centres, radius }: RingLayout,
  isDot: (message: FrameMessage) => boolean,
): readonly PlacedMessage[] {
  const placed: PlacedMessage[] = [];
  for (const message of messages) {
    const { x, y, angle } = message;
    const [dx, dy] = [Math.cos((angle * Math.PI) / 180), Math.sin((angle * Math.PI) / 180)];
    const candidates = [
      ...SHIFTS.map((shift) => ({ ...message, x: x + dx * shift, y: y + dy * shift })),
      ...SHIFTS.slice(0, 5).map((shift) => ({ ...message, y: y + shift })),
    ];
    const isOnNode = (one: Point): boolean =>
      centres.some((centre) => Math.hypot(centre.x - one.x, centre.y - one.y) < radius + TOKEN.height / 2);
    placed.push(
      candidates.find((one) => !isOnNode(one) && !placed.some((other) => overlap(one, other, isDot))) ?? message,
    );
  }
  return placed;
}

/** Returns the messages to draw as dots: those of `isDot`, and any whose label would cover an earlier label. */
export function chooseDots(
  messages: readonly PlacedMessage[],
  isDot: (message: FrameMessage) => boolean,
): ReadonlySet<FrameMessage> {
  const labelled: PlacedMessage[] = [];
  for (const one of messages)
    if (!isDot(one.message) && !labelled.some((other) => overlap(one, other, isDot))) labelled.push(one);
  return new Set(messages.filter((one) => !labelled.includes(one)).map(({ message }) => message));
}

function overlap(a: PlacedMessage, b: PlacedMessage, isDot: (message: FrameMessage) => boolean): boolean {
  const heightOf = ({ message }: PlacedMessage): number => (isDot(message) ? TOKEN.dotSize : TOKEN.height);
  // Neighbours in a queue touch, and rounding must not count as an overlap.
  return (
    2 * Math.abs(a.x - b.x) + 1 < widthOf(a.message, isDot) + widthOf(b.message, isDot) &&
    2 * Math.abs(a.y - b.y) + 1 < heightOf(a) + heightOf(b)
  );
}

function widthOf(message: FrameMessage, isDot: (message: FrameMessage) => boolean): number {
  return isDot(message) ? TOKEN.dotSize : message.token.text.length * TOKEN.characterWidth + TOKEN.padding;
}

/** Returns the centres of items between `start` and `end`, near their progress. They overlap only if they don't fit. */
function queueUp(
  progresses: readonly number[],
  extents: readonly number[],
  start: number,
  end: number,
): readonly number[] {
  const total = extents.reduce((sum, extent) => sum + extent, 0);
  const room = Math.max(0, end - start);
  const scale = Math.min(1, room / total);
  const slack = room - total * scale;
  let used = 0;
  return progresses.map((progress, i) => {
    const extent = (extents[i] ?? 0) * scale;
    used += extent;
    return start + slack * progress + used - extent / 2;
  });
}
