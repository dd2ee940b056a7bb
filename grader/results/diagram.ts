import type { Standing, Value } from '../harness/protocol/look.ts';
import type { HistoryView } from './history.ts';

/**
 * A run as a picture needs it: a column a node, a row a moment, arrows between them. Plain JSON that the page's script
 * draws and steps through; every text in it is escaped already.
 */
export interface Diagram {
  readonly nodes: readonly DiagramNode[];
  /** Terms, ballots, views or rounds, in the order in which they came up: each has a number, and so a colour. */
  readonly eras: readonly string[];
  readonly moments: readonly Moment[];
  readonly arrows: readonly Arrow[];
  readonly partitions: readonly Partition[];
  /** How it ended; null for a run in which nothing went wrong. */
  readonly ending: Ending | null;
  /** The call that went wrong, where it is known. */
  readonly fault?: Fault;
}

/** Runs that are looked at one beside the other have names; one alone has an empty one. */
export interface Picture {
  readonly name: string;
  readonly diagram: Diagram;
  /** What the clients saw, where no order explains it. */
  readonly history?: HistoryView;
}

export interface DiagramNode {
  readonly id: string;
  /** How it misbehaves, where it is faulty. */
  readonly faulty?: string;
}

export type Mark =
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
  | 'note'
  | 'other';

/** Something happened at a node, and what it led to there before anything else happened. Nodes are told by their column. */
export interface Moment {
  readonly at: number;
  /** The event's number, where reports count it. */
  readonly number?: number;
  readonly mark: Mark;
  /** Absent for what concerns no node alone. */
  readonly node?: number;
  /** What happened, in two or three words. */
  readonly label: string;
  /** What came of it at the node, as short. */
  readonly effect?: string;
  /** The same in full, as a transcript tells it. */
  readonly lines: readonly string[];
  /** Something reached its disk. */
  readonly writes?: true;
  readonly changes?: readonly NodeChange[];
}

/** What is different at a node from this moment on. */
export interface NodeChange {
  readonly node: number;
  readonly state?: Fields;
  readonly disk?: Fields;
  readonly standing?: Standing;
}

/** By name, in the order in which they are shown; null for what is gone. */
export type Fields = Readonly<Record<string, Value | null>>;

/** A message, from the moment in which it left to the one in which it arrived. */
export interface Arrow {
  readonly from: number;
  readonly sender: number;
  readonly receiver: number;
  readonly label: string;
  /** Absent where it never arrived. */
  readonly to?: number;
  /** What the network did to it; absent where it just was still under way, or left out of a run that was made short. */
  readonly fate?: 'lost' | 'cut' | 'held';
}

/** From one moment until before another, not everybody could hear everybody. */
export interface Partition {
  readonly from: number;
  readonly to: number;
  /** A number a server: those with the same can hear each other. Null where that is not all that is to be said. */
  readonly groups: readonly number[] | null;
}

/** What broke a rule, perhaps long before anybody could see it. */
export interface Fault {
  /** The moment of the call. */
  readonly moment: number;
  /** The function, its line and the node. */
  readonly place: string;
  readonly did?: string;
  /** What a correct node does there. */
  readonly should?: string;
}

export interface Ending {
  /** What was wrong, in a sentence. */
  readonly summary: string;
  /** The rule's name, and its paper and section. */
  readonly rule?: string;
  readonly got?: string;
  readonly expected?: string;
  /** Whether the last moment did it; otherwise something had not come about by then, or the code failed after it. */
  readonly isEvent: boolean;
  /** The last moment of each node that had a hand in it: what led to these explains it. */
  readonly causes: readonly number[];
}
