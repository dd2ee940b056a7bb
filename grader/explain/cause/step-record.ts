import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { EmittedEffect, StateCopy } from '../../harness/trace/events.ts';

/** The observable behaviour of one step: a node handling an event, or one call in a table-driven test. */
export interface StepRecord {
  /** Absent for pure functions. */
  readonly node?: NodeId;
  /** A description of the triggering event. */
  readonly event: string;
  /** Identifies the event without its payload. Absent in a table-driven test. */
  readonly eventKey?: string;
  /** In a cluster run, the 1-based position among the node's steps. Absent for a write, which runs no code. */
  readonly stepNumber?: number;
  /** The reply that was handled, if any. */
  readonly reply?: unknown;
  /**
   * Marks disk steps, whose timing may differ between correct solutions. `write`: the data reaches the disk and the
   * effects queued behind it are emitted. `its end`: the node is notified of that.
   */
  readonly of?: 'write' | 'its end';
  /** The received message, if any. */
  readonly message?: unknown;
  /** The function called, if the step is a call in a table-driven test. */
  readonly function?: string;
  /** The 1-based position of that call in its row. */
  readonly callNumber?: number;
  readonly before: StateCopy;
  readonly after: StateCopy;
  /** The effects that the step emitted, in order. */
  readonly departures: readonly EmittedEffect[];
  readonly result?: unknown;
  /** The error message, if the call failed. */
  readonly threw?: string;
}

/*
 * The steps of two runs are normalized before they are compared, to hide differences allowed between correct solutions. A
 * step's `departures` are its emitted effects, and `of` is set on the two steps that complete a disk write.
 */

/**
 * Waiting for a write before sending is always safe, so this moves such sends back to the step at which the other run
 * sends them.
 */
export function hoistDelayedSends(steps: readonly StepRecord[], others: readonly StepRecord[]): readonly StepRecord[] {
  const adjusted = steps.map((step) => ({ ...step, departures: [...step.departures] }));
  for (const [i, step] of adjusted.entries()) {
    const other = others[i];
    if (other?.event !== step.event) break;
    if (step.of) continue;
    const diskSteps = adjusted
      .slice(i + 1)
      .filter(({ node, of }) => of && node === step.node)
      .slice(0, 2);
    let sent = 0;
    for (const early of other.departures) {
      const isCounterpart = (one: EmittedEffect): boolean => isSameKind(one, early);
      if (early.kind !== 'send' || step.departures.some(isCounterpart)) continue;
      const late = diskSteps.find(({ departures }) => departures.some(isCounterpart));
      if (late)
        step.departures.splice(sent++, 0, ...late.departures.splice(late.departures.findIndex(isCounterpart), 1));
    }
  }
  return adjusted;
}

/**
 * Returns `other` without the effects that have no counterpart in the first step. Omitting them can't violate safety: a
 * message could have been lost, and an apply or reply could still follow. Writes are retained.
 */
export function withoutOmissions(
  { departures: emitted }: StepRecord,
  other: StepRecord | undefined,
): StepRecord | undefined {
  return (
    other && {
      ...other,
      departures: other.departures.filter(
        (one) => one.kind === 'persist' || emitted.some((effect) => isSameKind(effect, one)),
      ),
    }
  );
}

/**
 * Returns `others` with each send delayed to the step at which `steps` sends the same message. A correct solution may
 * send later, for example after one more vote.
 */
export function delayMatchingSends(steps: readonly StepRecord[], others: readonly StepRecord[]): readonly StepRecord[] {
  const adjusted = others.map((other) => ({ ...other, departures: [...other.departures] }));
  for (const [i, other] of adjusted.entries()) {
    for (const early of [...other.departures]) {
      const isSameSend = (one: EmittedEffect): boolean =>
        one.kind === 'send' && early.kind === 'send' && one.to === early.to && isEqual(one.message, early.message);
      const late = adjusted[steps.findIndex(({ departures }, at) => at >= i && departures.some(isSameSend))];
      if (!late || late === other || late.departures.some(isSameSend)) continue;
      late.departures.push(...other.departures.splice(other.departures.indexOf(early), 1));
    }
  }
  return adjusted;
}

/** Whether two effects have the same kind, recipient and message type, whatever their contents. */
function isSameKind(one: EmittedEffect, other: EmittedEffect): boolean {
  if (one.kind !== other.kind) return false;
  if (one.kind === 'send' && other.kind === 'send')
    return one.to === other.to && one.message.type === other.message.type;
  return !('to' in one && 'to' in other) || one.to === other.to;
}
