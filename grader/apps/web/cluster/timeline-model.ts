import type { Arrow } from '../../../explain/diagram/diagram.ts';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import type { RowRange } from './timeline-layout.ts';

/** An arrow that was sent more rows ago is drawn only where it arrives. */
const ROWS_SEARCHED_MAX = 200;

/** How a row or a message relates to the cursor. An earlier one is `past` if it led to the current row, or else `aside`. */
export type Relation = 'aside' | 'later' | 'past' | 'now';

/** The part of a run that the timeline draws. */
export interface TimelineModel extends RowRange {
  readonly rows: readonly TimelineRow[];
  /** In drawing order, with the most relevant last. */
  readonly messages: readonly TimelineMessage[];
}

export interface TimelineRow {
  readonly row: number;
  readonly relation: Relation;
  /** Whether it is the faulty call or the violation. */
  readonly isWrong: boolean;
}

export interface TimelineMessage {
  readonly arrow: Arrow;
  readonly relation: Relation;
  /** A `pending` message is in flight or held back, or the run leaves its delivery out. */
  readonly outcome: 'delivered' | 'lost' | 'pending';
  /** The row in which it is delivered or lost, or else the row that sent it. */
  readonly endRow: number;
}

const DRAWING_ORDER: readonly Relation[] = ['aside', 'later', 'past', 'now'];

/** Selects a range of rows and their messages. The work doesn't depend on the length of the run before that range. */
export function timelineAt(index: DiagramIndex, cursor: number, { first, last }: RowRange): TimelineModel {
  const { ending, fault } = index.diagram;
  const past = index.causalPastOf(cursor, first);
  const relationOf = (row: number): Relation =>
    row === cursor ? 'now' : row > cursor ? 'later' : past.has(row) ? 'past' : 'aside';
  const rows = rowsBetween(first, last).map((row) => ({
    row,
    relation: relationOf(row),
    isWrong: row === fault?.row || (row === index.last && ending?.isEvent === true),
  }));
  const arrows = new Set([
    ...rowsBetween(Math.max(0, first - ROWS_SEARCHED_MAX), last).flatMap((row) => index.sendsAt(row)),
    ...rows.flatMap(({ row }) => index.arrivalsAt(row)),
  ]);
  const messages = [...arrows].flatMap((arrow): readonly TimelineMessage[] => {
    const { from, to, fate, lostIn = from } = arrow;
    const outcome = to === undefined ? (fate === 'lost' || fate === 'cut' ? 'lost' : 'pending') : 'delivered';
    const endRow = to ?? (outcome === 'lost' ? lostIn : from);
    if (endRow < first) return [];
    const relation = from === cursor ? 'now' : relationOf(endRow);
    // Only a delivered message leads to anything.
    return [{ arrow, outcome, endRow, relation: relation === 'past' && to === undefined ? 'aside' : relation }];
  });
  messages.sort((a, b) => DRAWING_ORDER.indexOf(a.relation) - DRAWING_ORDER.indexOf(b.relation));
  return { first, last, rows, messages };
}

function rowsBetween(first: number, last: number): readonly number[] {
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
}
