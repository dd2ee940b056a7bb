import type { EraRole, DiagramValue, MessageToken, NodeSummary } from '../../harness/protocol/diagram-adapter.ts';
import type { StateChange } from '../../harness/protocol/state-change.ts';
import type { EntryPlace } from '../../harness/trace/checker.ts';
import type { Link } from '../../harness/trace/events.ts';
import type { Opening } from '../transcript/opening.ts';
import type { HistoryDiagram } from './history-diagram.ts';

/**
 * The data from which the cluster view and the sequence diagram draw a run: one row per event, and arrows for messages.
 * Nodes and rows are referred to by index. Plain JSON, with all text already escaped. Results store it, so every field
 * that a release adds is optional.
 */
export interface Diagram {
  readonly nodes: readonly DiagramNode[];
  /** The terms, ballots, views or rounds, by index, which determines an era's colour. Unused indexes have empty names. */
  readonly eras: readonly string[];
  /** The letters that stand for long values. */
  readonly aliases?: readonly { readonly name: string; readonly value: string }[];
  /** The rows, in order of time. */
  readonly rows: readonly DiagramRow[];
  readonly arrows: readonly Arrow[];
  readonly partitions: readonly Partition[];
  /** The failure that ended the run; null if it passed. */
  readonly ending: DiagramEnding | null;
  /** The call that caused the failure, if known. */
  readonly fault?: FaultyCall;
}

/** Replaces a diagram's rows from `firstRow`, its arrows from `firstArrow`, and its other fields. It adds to the aliases. */
export interface DiagramPatch extends Diagram {
  readonly firstRow: number;
  readonly firstArrow: number;
}

/** A diagram to display. `name` distinguishes runs that are compared, and is empty for a single run. */
export interface NamedDiagram {
  readonly name: string;
  readonly diagram: Diagram;
  /** The client history, if it is not linearizable. */
  readonly history?: HistoryDiagram;
}

export interface DiagramNode {
  readonly id: string;
  /** Describes the behaviour of a Byzantine node. */
  readonly faulty?: string;
}

export type RowKind =
  | 'begin'
  | 'message'
  | 'timer'
  | 'client'
  | 'answer'
  | 'write'
  | 'crash'
  | 'restart'
  | 'pause'
  | 'resume'
  | 'links'
  | 'loss'
  | 'note'
  | 'other';

/** One row of a diagram: an event and its immediate effects. */
export interface DiagramRow {
  /** Virtual time in ms. */
  readonly at: number;
  /** The event's number in reports, if it has one. */
  readonly number?: number;
  readonly mark: RowKind;
  /** The node's column; absent if the event isn't specific to one node. */
  readonly node?: number;
  /** The event in two or three words. */
  readonly label: string;
  /** The event's effect on the node, in two or three words. */
  readonly effect?: string;
  /** Set if `effect` is a change of state. A sentence then uses it, unless there are `outcomes`. */
  readonly effectKind?: StateChange['kind'];
  /** How the row's sentence begins. */
  readonly opening: Opening;
  /** Those of `lines` that show what the learner's code printed. */
  readonly prints?: readonly string[];
  /** What the node did, as phrases that follow its name, such as `commits entry 4`. */
  readonly outcomes?: readonly Outcome[];
  /** The full transcript of the event and its effects. */
  readonly lines: readonly string[];
  /** Set if a disk write completed. */
  readonly writes?: true;
  /** How many completed writes the node handles in this row. Code that awaits a write continues then. */
  readonly writeCount?: number;
  readonly changes?: readonly NodeChange[];
  /** In a played run, how many steps of the schedule have been taken by the end of this row. */
  readonly stepCount?: number;
  /** In a played run, the learner's functions that the event called. */
  readonly calls?: readonly string[];
}

/** A server's reply to a client is in parts, because a sentence may have named the request already. */
export type Outcome = string | { readonly request: string; readonly reply: string };

/** The changes to a node in one row. */
export interface NodeChange {
  readonly node: number;
  readonly state?: Fields;
  readonly disk?: Fields;
  /** The node's current era and its role in it, such as leader. */
  readonly standing?: EraRole;
  /** The node's row in the grid, from its memory and from its disk. */
  readonly summary?: NodeSummary;
  readonly diskSummary?: NodeSummary;
  /** Whether a disk write is in progress. */
  readonly isWriting?: boolean;
  /** The node's latest tallies. */
  readonly tallies?: readonly Tally[];
  /** The node's timeout; null once it has none. Only played runs know it, because traces don't record timers. */
  readonly timer?: RunningTimer | null;
}

/** The votes that a node has received or cast in one vote, such as `prepares 3`. */
export interface Tally {
  readonly place: string;
  /** Orders the votes of all nodes by their first appearance. */
  readonly order: number;
  readonly values: readonly { readonly value: string; readonly voters: readonly string[] }[];
}

export interface RunningTimer {
  readonly label: string;
  readonly since: number;
  readonly dueAt: number;
}

/** Values by field name, in display order. Null marks a removed field. */
export type Fields = Readonly<Record<string, DiagramValue | null>>;

/** A message. `from` and `to` are the rows in which it was sent and delivered. */
export interface Arrow {
  readonly from: number;
  readonly sender: number;
  readonly receiver: number;
  readonly label: string;
  /** Replaces the label in a sentence, which has room for more fields. */
  readonly phrase?: string;
  /** Absent if the message was never delivered. */
  readonly to?: number;
  /**
   * The network fault that affected the message: it was lost, dropped on a cut link or held back. Absent if it was
   * merely still in flight, or its delivery was removed when the run was minimized.
   */
  readonly fate?: 'lost' | 'cut' | 'held';
  readonly token?: MessageToken;
  /** The row in which the message was lost, if that is not the row that sent it. */
  readonly lostIn?: number;
  /** In a played run, the time at which the message arrives unless something happens to it. */
  readonly dueAt?: number;
  /** In a played run, the simulator's name for the message. Its copies share it. */
  readonly key?: string;
}

/** A network partition, from row `from` up to but excluding row `to`. */
export interface Partition {
  readonly from: number;
  readonly to: number;
  /** A group number per server; servers in one group can communicate. Null if groups can't express the broken links. */
  readonly groups: readonly number[] | null;
  /** The one-way links that are cut. */
  readonly cut?: readonly (readonly [from: number, to: number])[];
}

/** The call that caused a violation, possibly long before it was detected. */
export interface FaultyCall {
  /** The row of the call. */
  readonly row: number;
  /** The function, its node and any proven line, as display text. Absent where that is left to the hints. */
  readonly place?: string;
  /** The call's actual behaviour. */
  readonly did?: string;
  /** The correct behaviour, in contrast to `did`. */
  readonly should?: string;
}

export interface DiagramEnding {
  /** The failure message. */
  readonly summary: string;
  /** The rule's sentence, and its paper and section. */
  readonly rule?: string;
  readonly got?: string;
  readonly expected?: string;
  /**
   * Whether the last row's event violated the rule. False if an expected outcome never occurred or the code failed
   * after that row.
   */
  readonly isEvent: boolean;
  /** Marked ✗ in the logs. Set only if the violation is about exactly one entry. */
  readonly offendingEntry?: EntryPlace;
  /** Set if the rule is violated by a server's reply to a client that is no node of the run. */
  readonly wrongReply?: { readonly server: string; readonly text: string };
  /** The last row of each node involved. Their causal history explains the failure. */
  readonly causes: readonly number[];
}

/**
 * Consecutive steps of one node. Step 0 handles the event with the number `event`. A completed write has no number, so
 * step n is the node's nth one since that event.
 */
export interface StepRange {
  readonly event: number;
  readonly first: number;
  readonly last: number;
}

/** Returns the steps that each row shows. Undefined for a row without steps, or before its node's first numbered event. */
export function stepsOfRows(rows: readonly DiagramRow[]): readonly (StepRange | undefined)[] {
  const latest = new Map<number | undefined, StepRange>();
  return rows.map(({ node, number, writeCount = 0 }) => {
    const before = writeCount > 0 ? latest.get(node) : undefined;
    const steps =
      number === undefined
        ? before && { event: before.event, first: before.last + 1, last: before.last + writeCount }
        : { event: number, first: 0, last: writeCount };
    if (steps) latest.set(node, steps);
    return steps;
  });
}

/**
 * Returns each node's partition group number, or null if the cut links don't form disjoint groups (a one-way cut, or a
 * node connected to both sides).
 */
export function groupsOf(nodes: readonly string[], cut: readonly Link[]): readonly number[] | null {
  const isCut = (from: string, to: string): boolean => cut.some(([a, b]) => a === from && b === to);
  const groups: number[] = [];
  for (const node of nodes) {
    const first = nodes.findIndex((other) => other === node || (!isCut(node, other) && !isCut(other, node)));
    groups.push(nodes[first] === node ? Math.max(-1, ...groups) + 1 : (groups[first] as number));
  }
  const isClean = nodes.every((from, i) =>
    nodes.every((to, j) => from === to || isCut(from, to) === (groups[i] !== groups[j])),
  );
  return isClean ? groups : null;
}
