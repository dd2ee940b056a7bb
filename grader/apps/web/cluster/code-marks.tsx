import type { JSX } from 'preact';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { stepsOfRows, type DiagramRow } from '../../../explain/diagram/diagram.ts';
import type { ActiveStep } from '../../../explain/recorder/call-path.ts';

/** The rows of a run in which the learner's code ran. */
export class CodeMarks {
  /** Changes whenever a replay has been added. */
  version = 0;
  readonly #index: DiagramIndex;
  /** Keyed by the row itself, so that it stays valid while the run grows, and ends when the run is replaced. */
  readonly #replayed = new WeakMap<DiagramRow, readonly string[]>();

  constructor(index: DiagramIndex) {
    this.#index = index;
  }

  /** Whether a replay has covered all rows. */
  get isComplete(): boolean {
    const last = this.#index.diagram.rows.at(-1);
    return !last || this.#replayed.has(last);
  }

  /** Adds what a replay of these rows has found. */
  add(rows: readonly DiagramRow[], active: readonly ActiveStep[]): void {
    const byEvent = new Map<number, ActiveStep[]>();
    for (const step of active) byEvent.set(step.event, [...(byEvent.get(step.event) ?? []), step]);
    for (const [i, steps] of stepsOfRows(rows).entries()) {
      const inRow = steps && byEvent.get(steps.event)?.filter(({ step }) => steps.first <= step && step <= steps.last);
      this.#replayed.set(rows[i] as DiagramRow, [...new Set(inRow?.flatMap(({ functions }) => functions))]);
    }
    this.version++;
  }

  /** Returns the learner's functions that ran in a row. Before a replay, it lacks those that continued after a wait. */
  functionsAt(rowIndex: number): readonly string[] {
    const row = this.#index.diagram.rows[rowIndex];
    if (row?.node === undefined) return [];
    const { calls = [] } = row;
    const replayed = this.#replayed.get(row);
    // The calls have the exported names, with handlers before helpers.
    return !replayed || (replayed.length > 0 && calls.length > 0) ? calls : replayed;
  }

  has(row: number): boolean {
    return this.functionsAt(row).length > 0;
  }

  /** Returns the nearest marked row before or after a row, but none before `firstRow`. */
  next(from: number, direction: -1 | 1, firstRow: number): number | undefined {
    for (let row = from + direction; row >= firstRow && row <= this.#index.last; row += direction)
      if (this.has(row)) return row;
    return undefined;
  }
}

export const CODE_SYMBOL_MEANING = 'your code ran';

/** The symbol of an event in which the learner's code ran. */
export function CodeSymbol(): JSX.Element {
  return <span class="code-symbol" role="img" aria-label={CODE_SYMBOL_MEANING} />;
}
