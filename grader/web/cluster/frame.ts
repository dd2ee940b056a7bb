import { isClient } from '../../harness/node/node.ts';
import type { MessageToken } from '../../harness/protocol/diagram-adapter.ts';
import type { Arrow, DiagramNode } from '../../harness/diagram/diagram.ts';
import type { DiagramIndex, NodeState } from '../../harness/diagram/diagram-index.ts';

/** A message that is sent over a cut link is shown for this long, in simulated milliseconds. */
const CUT_MESSAGE_MS = 5;
/** In a stepwise run, where a message appears, and where it waits if its delivery is unknown. */
const STEPWISE_PROGRESS = { start: 0.2, waiting: 0.5 };
export const DEFAULT_ROLES = { leads: 'leader', runs: 'candidate', follows: '' };

/** A point in a run. Between two rows, `timeMs` lies between their times. */
export interface Moment {
  readonly row: number;
  readonly fraction: number;
  readonly timeMs: number;
  /** Messages that are sent before this row move by rows instead of by time. */
  readonly stepwiseUntil: number;
}

/** Everything that the ring shows at one moment. */
export interface Frame {
  readonly nodes: readonly FrameNode[];
  readonly messages: readonly FrameMessage[];
  readonly cutLinks: readonly (readonly [from: number, to: number])[];
  /** Whether the servers only answer clients, and never talk to each other. */
  readonly hasPassiveServers: boolean;
}

export interface FrameNode extends DiagramNode, Pick<NodeState, 'condition' | 'isWriting'> {
  readonly isClient: boolean;
  /** Such as `leader` or `down`. */
  readonly role: string;
  readonly standing: 'leads' | 'runs' | 'follows';
  readonly era: number | undefined;
  readonly eraName: string;
  /** `share` is the part of the timeout that is left. */
  readonly timeout: { readonly label: string; readonly leftMs: number; readonly share: number } | undefined;
}

export interface FrameMessage {
  readonly index: number;
  readonly arrow: Arrow;
  readonly token: MessageToken;
  /** The sender's era when it sent the message. */
  readonly era: number | undefined;
  /** From 0 at the sender to 1 at the receiver. */
  readonly progress: number;
  /** Set if the message disappears after this row. */
  readonly isLost: boolean;
}

/** Computes the picture of a run at one moment. */
export function frameAt(index: DiagramIndex, moment: Moment): Frame {
  const { nodes, arrows } = index.diagram;
  const messages: FrameMessage[] = [];
  for (let i = 0; i < arrows.length; i++) {
    const arrow = arrows[i] as Arrow;
    const isOnItsWay = arrow.from <= moment.row && moment.row < (arrow.to ?? Infinity);
    const place = isOnItsWay && arrow.sender !== arrow.receiver ? placeOf(index, arrow, moment) : undefined;
    if (!place) continue;
    const token = arrow.token ?? { kind: 'signal', text: arrow.label.replace(/\(.*/, '') };
    messages.push({ index: i, arrow, token, era: index.at(arrow.sender, arrow.from).eraRole?.era, ...place });
  }
  return {
    nodes: nodes.map((_, node) => nodeAt(index, node, moment)),
    messages,
    cutLinks: index.cutLinksAt(moment.row),
    hasPassiveServers: nodes.some((_, node) => index.at(node, 0).summary?.isPassive),
  };
}

export function nodeAt(index: DiagramIndex, node: number, { row, timeMs }: Pick<Moment, 'row' | 'timeMs'>): FrameNode {
  const { nodes, eras } = index.diagram;
  const diagramNode = nodes[node] as DiagramNode;
  const { condition, eraRole, summary, timer, isWriting } = index.at(node, row);
  const { era, role: standing = 'follows' } = (condition === 'down' ? undefined : eraRole) ?? {};
  const role = summary?.role ?? (isClient(diagramNode.id) ? 'client' : DEFAULT_ROLES[standing]);
  const leftMs = timer ? timer.dueAt - timeMs : -1;
  return {
    ...diagramNode,
    isClient: isClient(diagramNode.id),
    condition,
    isWriting,
    role: condition === 'up' ? role : condition,
    standing,
    era,
    eraName: era === undefined ? '' : (eras[era] ?? ''),
    timeout:
      timer && leftMs >= 0
        ? { label: timer.label, leftMs: Math.ceil(leftMs), share: Math.min(1, leftMs / (timer.dueAt - timer.since)) }
        : undefined,
  };
}

/** Returns the leader of the latest era among the nodes that are up. */
export function leaderIn(nodes: readonly FrameNode[]): FrameNode | undefined {
  return nodes.filter(({ standing }) => standing === 'leads').sort((a, b) => (b.era ?? 0) - (a.era ?? 0))[0];
}

type Place = Pick<FrameMessage, 'progress' | 'isLost'>;

/** Places a message that has been sent and not delivered. Returns undefined if it is gone. */
function placeOf({ diagram }: DiagramIndex, arrow: Arrow, moment: Moment): Place | undefined {
  const { from, to, fate, lostIn, dueAt } = arrow;
  const { row, fraction, timeMs } = moment;
  // Only a played run knows that an undelivered message is still on its way.
  const isDropped = to === undefined && (fate === undefined ? dueAt === undefined : fate !== 'held');
  if (isDropped && lostIn !== undefined && row > lostIn) return undefined;
  if (from < moment.stepwiseUntil) {
    if (isDropped && row > (lostIn ?? from)) return undefined;
    const { start, waiting } = STEPWISE_PROGRESS;
    const progress = to === undefined ? waiting : start + ((1 - start) * (row + fraction - from)) / (to - from);
    return { progress, isLost: fate !== undefined && isDropped && row === (lostIn ?? from) };
  }
  const sentAt = diagram.moments[from]?.at ?? 0;
  const arrivesAt = to === undefined ? dueAt : diagram.moments[to]?.at;
  if (arrivesAt !== undefined)
    return { progress: Math.min(1, (timeMs - sentAt) / (arrivesAt - sentAt || 1)), isLost: row === lostIn };
  const share = (timeMs - sentAt) / CUT_MESSAGE_MS;
  return share <= 1 ? { progress: share * 0.4, isLost: true } : undefined;
}
