import type { EraRole, DiagramValue } from '../../harness/protocol/diagram-adapter.ts';
import type { Arrow, Diagram } from '../../results/diagram.ts';

type FieldValues = Readonly<Record<string, DiagramValue>>;

/** A node's state after one row of a sequence diagram. Each row shows one event. */
export interface NodeState {
  readonly state: FieldValues;
  readonly disk: FieldValues;
  /** The node's role, and its term, ballot, view or round. */
  readonly eraRole: EraRole | undefined;
  readonly condition: 'up' | 'down' | 'paused';
}

/** A range of rows over which a node's state doesn't change. */
export interface Segment {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
  readonly nodeState: NodeState;
}

const emptyState: NodeState = { state: {}, disk: {}, eraRole: undefined, condition: 'up' };
const conditions = { crash: 'down', restart: 'up', pause: 'paused', resume: 'up' } as const;

/** Indexes a diagram for looking up node states, messages and causal history by row. */
export class DiagramIndex {
  readonly diagram: Diagram;
  /** Each node's segments, in row order. */
  readonly #segments: readonly (readonly Segment[])[];
  /** The immediate causal predecessors of each row. */
  readonly #causes: readonly (readonly number[])[];
  readonly #arrivals = new Map<number, Arrow[]>();
  readonly #sends = new Map<number, Arrow[]>();

  constructor(diagram: Diagram) {
    this.diagram = diagram;
    this.#segments = diagram.nodes.map((_, node) => buildSegments(diagram, node));
    for (const arrow of diagram.arrows) {
      getOrCreateList(this.#sends, arrow.from).push(arrow);
      if (arrow.to !== undefined) getOrCreateList(this.#arrivals, arrow.to).push(arrow);
    }
    this.#causes = this.#findCauses();
  }

  get last(): number {
    return this.diagram.moments.length - 1;
  }

  segmentsOf(node: number): readonly Segment[] {
    return this.#segments[node] ?? [];
  }

  at(node: number, rowIndex: number): NodeState {
    return this.segmentsOf(node).findLast(({ from }) => from <= rowIndex)?.nodeState ?? emptyState;
  }

  arrivalsAt(rowIndex: number): readonly Arrow[] {
    return this.#arrivals.get(rowIndex) ?? [];
  }

  sendsAt(rowIndex: number): readonly Arrow[] {
    return this.#sends.get(rowIndex) ?? [];
  }

  /**
   * Returns a row and all rows that causally precede it. For the last row of a failed run, starts from every node
   * involved.
   */
  causalPastOf(rowIndex: number): ReadonlySet<number> {
    const { ending } = this.diagram;
    const past = new Set<number>();
    const stack = rowIndex === this.last && ending ? [...ending.causes] : [rowIndex];
    for (let one = stack.pop(); one !== undefined; one = stack.pop()) {
      if (past.has(one)) continue;
      past.add(one);
      stack.push(...(this.#causes[one] ?? []));
    }
    return past;
  }

  #findCauses(): readonly (readonly number[])[] {
    const latest = new Map<number, number>();
    return this.diagram.moments.map(({ node }, rowIndex) => {
      const causes = this.arrivalsAt(rowIndex).flatMap(({ from }) => (from < rowIndex ? [from] : []));
      if (node === undefined) return causes;
      const before = latest.get(node);
      latest.set(node, rowIndex);
      return before === undefined ? causes : [...causes, before];
    });
  }
}

function buildSegments({ moments }: Diagram, node: number): readonly Segment[] {
  const segments: { from: number; to: number; nodeState: NodeState }[] = [];
  for (const [i, { mark, node: eventNode, changes = [] }] of moments.entries()) {
    const change = changes.find((one) => one.node === node);
    const condition =
      eventNode === node && mark in conditions ? conditions[mark as keyof typeof conditions] : undefined;
    if (!change && !condition && i > 0) continue;
    const last = segments.at(-1);
    const { nodeState } = last ?? { nodeState: emptyState };
    if (last) last.to = i;
    segments.push({
      from: i,
      to: moments.length,
      nodeState: {
        state: applyChanges(nodeState.state, change?.state),
        disk: applyChanges(nodeState.disk, change?.disk),
        eraRole: change?.standing ?? nodeState.eraRole,
        condition: condition ?? nodeState.condition,
      },
    });
  }
  return segments;
}

function applyChanges(before: FieldValues, changes: Readonly<Record<string, DiagramValue | null>> = {}): FieldValues {
  return Object.fromEntries(
    Object.entries({ ...before, ...changes }).filter((field): field is [string, DiagramValue] => field[1] !== null),
  );
}

function getOrCreateList<K, V>(lists: Map<K, V[]>, key: K): V[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}
