import type { DiagramValue, EraRole, NodeSummary } from '../../harness/protocol/diagram-adapter.ts';
import type { Arrow, Diagram, DiagramPatch, DiagramRow, NodeChange, RunningTimer, Tally } from './diagram.ts';

type FieldValues = Readonly<Record<string, DiagramValue>>;

/** A node's state after one row of a diagram. Each row shows one event. */
export interface NodeState {
  readonly state: FieldValues;
  readonly disk: FieldValues;
  /** The node's role, and its term, ballot, view or round. */
  readonly eraRole: EraRole | undefined;
  readonly condition: 'up' | 'down' | 'paused';
  /** Undefined if the diagram has no summaries. */
  readonly summary: NodeSummary | undefined;
  readonly diskSummary: NodeSummary | undefined;
  readonly tallies: readonly Tally[];
  readonly timer: RunningTimer | null;
  readonly isWriting: boolean;
}

/** A node's state from one row until its next segment. */
export interface Segment {
  readonly from: number;
  readonly nodeState: NodeState;
}

/** A row that the time slider marks. `era` is that of a new leader. */
export interface Milestone {
  readonly row: number;
  readonly kind: 'election' | 'crash' | 'links';
  readonly era?: number;
}

const INITIAL_STATE: NodeState = {
  state: {},
  disk: {},
  eraRole: undefined,
  condition: 'up',
  summary: undefined,
  diskSummary: undefined,
  tallies: [],
  timer: null,
  isWriting: false,
};
const CONDITIONS = { crash: 'down', restart: 'up', pause: 'paused', resume: 'up' } as const;
const EMPTY_DIAGRAM: Diagram = { nodes: [], eras: [], rows: [], arrows: [], partitions: [], ending: null };

/** Looks up node states, messages and causal history by row, in a diagram that may grow. */
export class DiagramIndex {
  /** Changes with each patch. */
  version = 0;
  #diagram = EMPTY_DIAGRAM;
  #rows: DiagramRow[] = [];
  #arrows: Arrow[] = [];
  #milestones: Milestone[] = [];
  /** Each node's segments, in row order. */
  #segments: Segment[][] = [];
  /** Indexes of arrows, by row. */
  readonly #arrivals = new Map<number, Set<number>>();
  readonly #sends = new Map<number, Set<number>>();

  constructor(diagram = EMPTY_DIAGRAM) {
    this.apply({ ...diagram, firstRow: 0, firstArrow: 0 });
  }

  get diagram(): Diagram {
    return this.#diagram;
  }

  get last(): number {
    return this.#rows.length - 1;
  }

  get milestones(): readonly Milestone[] {
    return this.#milestones;
  }

  /** A patch either replaces the whole diagram, or follows its last row. */
  apply({ firstRow, firstArrow, rows, arrows, aliases = [], ...rest }: DiagramPatch): void {
    const earlierAliases = firstRow === 0 ? [] : (this.#diagram.aliases ?? []);
    if (firstRow === 0) {
      [this.#rows, this.#arrows, this.#milestones] = [[], [], []];
      this.#segments = rest.nodes.map(() => [{ from: 0, nodeState: INITIAL_STATE }]);
      this.#arrivals.clear();
      this.#sends.clear();
    }
    for (const row of rows) this.#addRow(row);
    for (const [i, arrow] of arrows.entries()) {
      this.#arrows[firstArrow + i] = arrow;
      addTo(this.#sends, arrow.from, firstArrow + i);
      if (arrow.to !== undefined) addTo(this.#arrivals, arrow.to, firstArrow + i);
    }
    this.#diagram = { ...rest, aliases: earlierAliases.concat(aliases), rows: this.#rows, arrows: this.#arrows };
    this.version++;
  }

  /** Returns the segments that cover a range of rows. Each ends where the next begins. */
  segmentsOf(node: number, firstRow: number, lastRow: number): readonly Segment[] {
    const segments = this.#segments[node] ?? [];
    return segments.slice(findSegment(segments, firstRow), findSegment(segments, lastRow) + 1);
  }

  at(node: number, row: number): NodeState {
    const segments = this.#segments[node] ?? [];
    return segments[findSegment(segments, row)]?.nodeState ?? INITIAL_STATE;
  }

  arrivalsAt(row: number): readonly Arrow[] {
    return this.#arrowsIn(this.#arrivals.get(row));
  }

  sendsAt(row: number): readonly Arrow[] {
    return this.#arrowsIn(this.#sends.get(row));
  }

  /** Returns the one-way links that are cut after a row. */
  cutLinksAt(row: number): readonly (readonly [from: number, to: number])[] {
    const { cut, groups } = this.#diagram.partitions.findLast(({ from, to }) => from <= row && row < to) ?? {};
    if (cut || !groups) return cut ?? [];
    return groups.flatMap((group, from) =>
      groups.flatMap((other, to) => (group === other ? [] : [[from, to] as const])),
    );
  }

  /**
   * Returns a row and those since `firstRow` that causally precede it. For the last row of a failed run, starts from
   * every node involved.
   */
  causalPastOf(row: number, firstRow = 0): ReadonlySet<number> {
    const { ending } = this.#diagram;
    const past = new Set(row === this.last && ending ? ending.causes : [row]);
    const nodes = new Set<number>();
    for (let earlier = row; earlier >= firstRow; earlier--) {
      const { node } = this.#rows[earlier] ?? {};
      if (node === undefined || !(past.has(earlier) || nodes.has(node))) continue;
      past.add(earlier);
      nodes.add(node);
      for (const { from } of this.arrivalsAt(earlier)) past.add(from);
    }
    return past;
  }

  #arrowsIn(indexes: ReadonlySet<number> = new Set()): readonly Arrow[] {
    return [...indexes].flatMap((index) => this.#arrows[index] ?? []);
  }

  #addRow(row: DiagramRow): void {
    const from = this.#rows.push(row) - 1;
    const { mark, changes = [] } = row;
    if (mark === 'crash' || mark === 'links') this.#milestones.push({ row: from, kind: mark });
    for (const [node, segments] of this.#segments.entries()) {
      const change = changes.find((one) => one.node === node);
      const condition =
        row.node === node && mark in CONDITIONS ? CONDITIONS[mark as keyof typeof CONDITIONS] : undefined;
      if (!change && !condition) continue;
      const before = segments.at(-1)?.nodeState ?? INITIAL_STATE;
      const nodeState = applyChange(before, change ?? { node }, condition ?? before.condition);
      if (from === 0) segments.length = 0;
      segments.push({ from, nodeState });
      const { era, role } = nodeState.eraRole ?? {};
      const isNewLeader = role === 'leads' && (before.eraRole?.role !== 'leads' || before.eraRole.era !== era);
      if (isNewLeader && from > 0 && era !== undefined) this.#milestones.push({ row: from, kind: 'election', era });
    }
  }
}

/** Returns the position of the last segment that starts at or before the row. */
function findSegment(segments: readonly Segment[], row: number): number {
  let [low, high] = [0, segments.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((segments[middle] as Segment).from <= row) low = middle;
    else high = middle - 1;
  }
  return low;
}

function applyChange(before: NodeState, change: NodeChange, condition: NodeState['condition']): NodeState {
  return {
    state: applyFields(before.state, change.state),
    disk: applyFields(before.disk, change.disk),
    eraRole: change.standing ?? before.eraRole,
    condition,
    summary: change.summary ?? before.summary,
    diskSummary: change.diskSummary ?? before.diskSummary,
    tallies: change.tallies ?? before.tallies,
    timer: change.timer === undefined ? before.timer : change.timer,
    isWriting: change.isWriting ?? before.isWriting,
  };
}

function applyFields(before: FieldValues, changes: NodeChange['state']): FieldValues {
  if (!changes) return before;
  return Object.fromEntries(
    Object.entries({ ...before, ...changes }).filter((field): field is [string, DiagramValue] => field[1] !== null),
  );
}

function addTo(sets: Map<number, Set<number>>, key: number, item: number): void {
  sets.set(key, (sets.get(key) ?? new Set<number>()).add(item));
}
