import { isEqual } from '../../harness/kernel/plain.ts';
import type { EmittedEffect } from '../../harness/trace/events.ts';
import type { StepRecord } from './step-record.ts';

/*
 * Normalizes the steps of two runs before they are compared, to hide differences allowed between correct solutions. A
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
