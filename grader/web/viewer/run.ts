import type { Standing, Value } from '../../harness/protocol/look.ts';
import type { Arrow, Diagram } from '../../results/diagram.ts';

type Shown = Readonly<Record<string, Value>>;

/** A node as it is after a moment. */
export interface NodeState {
  readonly state: Shown;
  readonly disk: Shown;
  readonly standing: Standing | undefined;
  readonly condition: 'up' | 'down' | 'paused';
}

/** A stretch of a node's life in which it stands the same. */
export interface Stretch {
  readonly from: number;
  /** The moment that ends it, or the number of moments. */
  readonly to: number;
  readonly now: NodeState;
}

const unborn: NodeState = { state: {}, disk: {}, standing: undefined, condition: 'up' };
const conditions = { crash: 'down', restart: 'up', pause: 'paused', resume: 'up' } as const;

/** What can be asked of a run while somebody steps through it. */
export class Run {
  readonly diagram: Diagram;
  /** By node, in order. */
  readonly #lives: readonly (readonly Stretch[])[];
  /** By moment, the moments that led to it directly. */
  readonly #causes: readonly (readonly number[])[];
  readonly #arrivals = new Map<number, Arrow[]>();
  readonly #departures = new Map<number, Arrow[]>();

  constructor(diagram: Diagram) {
    this.diagram = diagram;
    this.#lives = diagram.nodes.map((_, node) => livesOf(diagram, node));
    for (const arrow of diagram.arrows) {
      listIn(this.#departures, arrow.from).push(arrow);
      if (arrow.to !== undefined) listIn(this.#arrivals, arrow.to).push(arrow);
    }
    this.#causes = this.#causesOfAll();
  }

  get last(): number {
    return this.diagram.moments.length - 1;
  }

  livesOf(node: number): readonly Stretch[] {
    return this.#lives[node] ?? [];
  }

  at(node: number, moment: number): NodeState {
    return this.livesOf(node).findLast(({ from }) => from <= moment)?.now ?? unborn;
  }

  arrivalsAt(moment: number): readonly Arrow[] {
    return this.#arrivals.get(moment) ?? [];
  }

  departuresAt(moment: number): readonly Arrow[] {
    return this.#departures.get(moment) ?? [];
  }

  /** A moment and all that led to it; at the end, what led to each part of what went wrong. */
  pastOf(moment: number): ReadonlySet<number> {
    const { ending } = this.diagram;
    const past = new Set<number>();
    const open = moment === this.last && ending ? [...ending.causes] : [moment];
    for (let one = open.pop(); one !== undefined; one = open.pop()) {
      if (past.has(one)) continue;
      past.add(one);
      open.push(...(this.#causes[one] ?? []));
    }
    return past;
  }

  #causesOfAll(): readonly (readonly number[])[] {
    const latest = new Map<number, number>();
    return this.diagram.moments.map(({ node }, moment) => {
      const causes = this.arrivalsAt(moment).flatMap(({ from }) => (from < moment ? [from] : []));
      if (node === undefined) return causes;
      const before = latest.get(node);
      latest.set(node, moment);
      return before === undefined ? causes : [...causes, before];
    });
  }
}

function livesOf({ moments }: Diagram, node: number): readonly Stretch[] {
  const stretches: { from: number; to: number; now: NodeState }[] = [];
  for (const [i, { mark, node: where, changes = [] }] of moments.entries()) {
    const change = changes.find((one) => one.node === node);
    const condition = where === node && mark in conditions ? conditions[mark as keyof typeof conditions] : undefined;
    if (!change && !condition && i > 0) continue;
    const last = stretches.at(-1);
    const { now } = last ?? { now: unborn };
    if (last) last.to = i;
    stretches.push({
      from: i,
      to: moments.length,
      now: {
        state: merged(now.state, change?.state),
        disk: merged(now.disk, change?.disk),
        standing: change?.standing ?? now.standing,
        condition: condition ?? now.condition,
      },
    });
  }
  return stretches;
}

function merged(before: Shown, changes: Readonly<Record<string, Value | null>> = {}): Shown {
  return Object.fromEntries(
    Object.entries({ ...before, ...changes }).filter((field): field is [string, Value] => field[1] !== null),
  );
}

function listIn<K, V>(lists: Map<K, V[]>, key: K): V[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}
