import type { Arrow, DiagramRow } from '../../../explain/diagram/diagram.ts';

/** A point in a run: at a row of its diagram, or between that row and the next. */
export interface Moment {
  readonly row: number;
  /** From 0 at this row to 1 at the next. */
  readonly fraction: number;
  /** The simulated time, which lies between the times of the two rows. */
  readonly timeMs: number;
  /** Messages that are sent before this row move by rows instead of by time. */
  readonly stepwiseUntil: number;
}

export interface MessagePosition {
  /** From 0 at the sender to 1 at the receiver. */
  readonly progress: number;
  /** Whether to draw the message as lost, just before it disappears. */
  readonly isLost: boolean;
}

/** Where a message that moves by rows appears, and where it waits if no row delivers it. */
const STEPWISE_PROGRESS = { start: 0.2, waiting: 0.5 };
/** For how much simulated time a message over a cut link is shown, and how far it gets. */
const CUT_MESSAGE = { shownMs: 5, progressMax: 0.4 };

/** Returns where a message is between its sender and its receiver, or undefined if it isn't shown at this moment. */
export function positionOf(arrow: Arrow, moment: Moment, rows: readonly DiagramRow[]): MessagePosition | undefined {
  if (arrow.sender === arrow.receiver || !isInFlight(arrow, moment.row)) return undefined;
  return arrow.from < moment.stepwiseUntil ? positionByRows(arrow, moment) : positionByTime(arrow, moment, rows);
}

function isInFlight(arrow: Arrow, row: number): boolean {
  const { from: sentIn, to: deliveredIn, lostIn = Infinity } = arrow;
  if (row < sentIn) return false;
  if (deliveredIn !== undefined) return row < deliveredIn;
  return mayStillArrive(arrow) || row <= lostIn;
}

/** Whether an undelivered message is held back or still due. Only a played run knows when a message is due. */
function mayStillArrive({ fate, dueAt }: Arrow): boolean {
  return fate === 'held' || (fate === undefined && dueAt !== undefined);
}

function positionByRows(arrow: Arrow, { row, fraction }: Moment): MessagePosition | undefined {
  const { from: sentIn, to: deliveredIn } = arrow;
  const { start, waiting } = STEPWISE_PROGRESS;
  if (deliveredIn !== undefined) {
    const elapsedRows = row + fraction - sentIn;
    return { progress: start + ((1 - start) * elapsedRows) / (deliveredIn - sentIn), isLost: false };
  }
  if (mayStillArrive(arrow)) return { progress: waiting, isLost: false };
  const lastShownIn = arrow.lostIn ?? sentIn;
  if (row > lastShownIn) return undefined;
  // Without a fate, the network didn't lose the message: the run just doesn't include its delivery.
  return { progress: waiting, isLost: arrow.fate !== undefined && row === lastShownIn };
}

function positionByTime(arrow: Arrow, moment: Moment, rows: readonly DiagramRow[]): MessagePosition | undefined {
  const sentAt = rows[arrow.from]?.at ?? 0;
  const arrivesAt = arrow.to === undefined ? arrow.dueAt : rows[arrow.to]?.at;
  const elapsedMs = moment.timeMs - sentAt;
  if (arrivesAt === undefined) return positionOnCutLink(elapsedMs);
  // A message may arrive in the millisecond in which it was sent.
  const delayMs = arrivesAt - sentAt || 1;
  return { progress: Math.min(1, elapsedMs / delayMs), isLost: moment.row === arrow.lostIn };
}

function positionOnCutLink(elapsedMs: number): MessagePosition | undefined {
  const { shownMs, progressMax } = CUT_MESSAGE;
  return elapsedMs <= shownMs ? { progress: (elapsedMs / shownMs) * progressMax, isLost: true } : undefined;
}
