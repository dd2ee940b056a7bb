import type { DiagramIndex, NodeState } from '../../../explain/diagram/diagram-index.ts';
import type { DiagramNode, RunningTimer } from '../../../explain/diagram/diagram.ts';
import { isClient } from '../../../harness/node/node.ts';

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
