import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import type { Arrow } from '../../../explain/diagram/diagram.ts';
import type { MessageToken } from '../../../harness/protocol/diagram-adapter.ts';
import { nodeAt, type FrameNode } from './frame-node.ts';
import { positionOf, type MessagePosition, type Moment } from './message-position.ts';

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
