import type { DiagramIndex, NodeState } from '../../../explain/diagram/diagram-index.ts';
import type { Arrow, DiagramNode, RunningTimer, DiagramRow } from '../../../explain/diagram/diagram.ts';
import { isClient } from '../../../harness/node/node.ts';
import type { MessageToken } from '../../../harness/protocol/diagram-adapter.ts';

/** One still picture of a run: the nodes, and the messages and cut links between them. `ring.tsx` draws it. */
export interface Frame {
  readonly nodes: readonly FrameNode[];
  readonly messages: readonly FrameMessage[];
  readonly cutLinks: readonly (readonly [from: number, to: number])[];
  /** Whether the servers only answer clients, and never talk to each other. */
  readonly hasPassiveServers: boolean;
}

export interface FrameMessage extends MessagePosition {
  /** The index of `arrow` in `Diagram.arrows`. */
  readonly index: number;
  readonly arrow: Arrow;
  readonly token: MessageToken;
  /** The sender's era (its term, ballot, view or round) when it sent the message. */
  readonly era: number | undefined;
}

/** Computes the picture of a run at one moment. */
export function frameAt(index: DiagramIndex, moment: Moment): Frame {
  const { nodes } = index.diagram;
  return {
    nodes: nodes.map((_, node) => nodeAt(index, node, moment)),
    messages: messagesAt(index, moment),
    cutLinks: index.cutLinksAt(moment.row),
    hasPassiveServers: nodes.some((_, node) => index.at(node, 0).summary?.isPassive),
  };
}

function messagesAt(index: DiagramIndex, moment: Moment): readonly FrameMessage[] {
  const { arrows, rows } = index.diagram;
  const messages: FrameMessage[] = [];
  arrows.forEach((arrow, i) => {
    const position = positionOf(arrow, moment, rows);
    if (!position) return;
    const era = index.at(arrow.sender, arrow.from).eraRole?.era;
    messages.push({ index: i, arrow, token: arrow.token ?? defaultToken(arrow), era, ...position });
  });
  return messages;
}

/** Shows only the message's type: `RequestVote` for `RequestVote(term 1)`. */
function defaultToken({ label }: Arrow): MessageToken {
  return { kind: 'signal', text: label.replace(/\(.*/, '') };
}

/** What a server's role is called if its protocol has no name of its own for it. */
export const DEFAULT_ROLES = { leads: 'leader', runs: 'candidate', follows: '' };

/** A server or client, as the cluster view shows it at one moment. */
export interface FrameNode extends DiagramNode, Pick<NodeState, 'condition' | 'isWriting'> {
  readonly isClient: boolean;
  /** The node's caption, such as `leader` or `down`. */
  readonly role: string;
  /** Whether the node leads its era, runs for leader, or does neither. */
  readonly standing: 'leads' | 'runs' | 'follows';
  /** The node's term, ballot, view or round, as an index into `Diagram.eras`. A node that is down has none. */
  readonly era: number | undefined;
  readonly eraName: string;
  readonly timeout: Countdown | undefined;
}

interface Countdown {
  readonly label: string;
  readonly leftMs: number;
  /** From 1 when the timer is set to 0 when it fires. */
  readonly share: number;
}

export function nodeAt(index: DiagramIndex, node: number, { row, timeMs }: { row: number; timeMs: number }): FrameNode {
  const { nodes, eras } = index.diagram;
  const diagramNode = nodes[node] as DiagramNode;
  const state = index.at(node, row);
  const eraRole = state.condition === 'down' ? undefined : state.eraRole;
  const era = eraRole?.era;
  const standing = eraRole?.role ?? 'follows';
  return {
    ...diagramNode,
    isClient: isClient(diagramNode.id),
    condition: state.condition,
    isWriting: state.isWriting,
    role: captionOf(diagramNode, state, standing),
    standing,
    era,
    eraName: era === undefined ? '' : (eras[era] ?? ''),
    timeout: state.timer ? countdownAt(state.timer, timeMs) : undefined,
  };
}

/** Returns the leader of the latest era among the nodes that are not down. */
export function leaderIn(nodes: readonly FrameNode[]): FrameNode | undefined {
  const leaders = nodes.filter(({ standing }) => standing === 'leads');
  return leaders.sort((a, b) => (b.era ?? 0) - (a.era ?? 0))[0];
}

function captionOf({ id }: DiagramNode, { condition, summary }: NodeState, standing: FrameNode['standing']): string {
  if (condition !== 'up') return condition;
  return summary?.role ?? (isClient(id) ? 'client' : DEFAULT_ROLES[standing]);
}

/** Returns undefined if the timer is overdue. */
function countdownAt({ label, since, dueAt }: RunningTimer, timeMs: number): Countdown | undefined {
  const leftMs = dueAt - timeMs;
  return leftMs >= 0 ? { label, leftMs: Math.ceil(leftMs), share: Math.min(1, leftMs / (dueAt - since)) } : undefined;
}

/** A point in a run: at a row of its diagram, or between that row and the next. */
export interface Moment {
  readonly row: number;
  /** From 0 at this row to 1 at the next. */
  readonly fraction: number;
  /** The simulated time, which lies between the times of the two rows. */
  readonly timeMs: number;
  /** Messages that are sent before this row move by rows instead of by time. */
  readonly stepwiseUntil: number;
}

export interface MessagePosition {
  /** From 0 at the sender to 1 at the receiver. */
  readonly progress: number;
  /** Whether to draw the message as lost, just before it disappears. */
  readonly isLost: boolean;
}

/** Where a message that moves by rows appears, and where it waits if no row delivers it. */
const STEPWISE_PROGRESS = { start: 0.2, waiting: 0.5 };
/** For how much simulated time a message over a cut link is shown, and how far it gets. */
const CUT_MESSAGE = { shownMs: 5, progressMax: 0.4 };

/** Returns where a message is between its sender and its receiver, or undefined if it isn't shown at this moment. */
function positionOf(arrow: Arrow, moment: Moment, rows: readonly DiagramRow[]): MessagePosition | undefined {
  if (arrow.sender === arrow.receiver || !isInFlight(arrow, moment.row)) return undefined;
  return arrow.from < moment.stepwiseUntil ? positionByRows(arrow, moment) : positionByTime(arrow, moment, rows);
}

function isInFlight(arrow: Arrow, row: number): boolean {
  const { from: sentIn, to: deliveredIn, lostIn = Infinity } = arrow;
  if (row < sentIn) return false;
  if (deliveredIn !== undefined) return row < deliveredIn;
  return mayStillArrive(arrow) || row <= lostIn;
}

/** Whether an undelivered message is held back or still due. Only a played run knows when a message is due. */
function mayStillArrive({ fate, dueAt }: Arrow): boolean {
  return fate === 'held' || (fate === undefined && dueAt !== undefined);
}

function positionByRows(arrow: Arrow, { row, fraction }: Moment): MessagePosition | undefined {
  const { from: sentIn, to: deliveredIn } = arrow;
  const { start, waiting } = STEPWISE_PROGRESS;
  if (deliveredIn !== undefined) {
    const elapsedRows = row + fraction - sentIn;
    return { progress: start + ((1 - start) * elapsedRows) / (deliveredIn - sentIn), isLost: false };
  }
  if (mayStillArrive(arrow)) return { progress: waiting, isLost: false };
  const lastShownIn = arrow.lostIn ?? sentIn;
  if (row > lastShownIn) return undefined;
  // Without a fate, the network didn't lose the message: the run just doesn't include its delivery.
  return { progress: waiting, isLost: arrow.fate !== undefined && row === lastShownIn };
}

function positionByTime(arrow: Arrow, moment: Moment, rows: readonly DiagramRow[]): MessagePosition | undefined {
  const sentAt = rows[arrow.from]?.at ?? 0;
  const arrivesAt = arrow.to === undefined ? arrow.dueAt : rows[arrow.to]?.at;
  const elapsedMs = moment.timeMs - sentAt;
  if (arrivesAt === undefined) return positionOnCutLink(elapsedMs);
  // A message may arrive in the millisecond in which it was sent.
  const delayMs = arrivesAt - sentAt || 1;
  return { progress: Math.min(1, elapsedMs / delayMs), isLost: moment.row === arrow.lostIn };
}

function positionOnCutLink(elapsedMs: number): MessagePosition | undefined {
  const { shownMs, progressMax } = CUT_MESSAGE;
  return elapsedMs <= shownMs ? { progress: (elapsedMs / shownMs) * progressMax, isLost: true } : undefined;
}
