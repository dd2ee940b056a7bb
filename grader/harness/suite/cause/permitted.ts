import { isEqual } from '../../kernel/plain.ts';
import type { Departure } from '../../trace/events.ts';
import type { Deed } from './deed.ts';

/*
 * What one program may do and another not, though both are correct.
 */

/** Whoever waits for its disk before it sends does no wrong. So what leaves then is set beside what the other sends at once. */
export function sentAtOnce(deeds: readonly Deed[], others: readonly Deed[]): readonly Deed[] {
  const told = deeds.map((deed) => ({ ...deed, departures: [...deed.departures] }));
  for (const [i, deed] of told.entries()) {
    const other = others[i];
    if (other?.event !== deed.event) break;
    if (deed.of) continue;
    const itsWrite = told
      .slice(i + 1)
      .filter(({ node, of }) => of && node === deed.node)
      .slice(0, 2);
    let sent = 0;
    for (const early of other.departures) {
      const isSuch = (one: Departure): boolean => isSameKind(one, early);
      if (early.kind !== 'send' || deed.departures.some(isSuch)) continue;
      const late = itsWrite.find(({ departures }) => departures.some(isSuch));
      if (late) deed.departures.splice(sent++, 0, ...late.departures.splice(late.departures.findIndex(isSuch), 1));
    }
  }
  return told;
}

/**
 * What is not sent could have been lost, and what is not applied or answered yet could still come: no rule about what happened breaks by that.
 * So the other's deed is told without it, unless this one did the same otherwise. A write that is missing is another matter.
 */
export function withoutOmissions({ departures: done }: Deed, other: Deed | undefined): Deed | undefined {
  return (
    other && {
      ...other,
      departures: other.departures.filter(
        (one) => one.kind === 'persist' || done.some((same) => isSameKind(same, one)),
      ),
    }
  );
}

/** A design may need one vote more than the other, and so send the very same a call later. The other's deeds are told as if it had waited as long. */
export function sentAsLate(deeds: readonly Deed[], others: readonly Deed[]): readonly Deed[] {
  const told = others.map((other) => ({ ...other, departures: [...other.departures] }));
  for (const [i, other] of told.entries()) {
    for (const early of [...other.departures]) {
      const isIt = (one: Departure): boolean =>
        one.kind === 'send' && early.kind === 'send' && one.to === early.to && isEqual(one.message, early.message);
      const late = told[deeds.findIndex(({ departures }, at) => at >= i && departures.some(isIt))];
      if (!late || late === other || late.departures.some(isIt)) continue;
      late.departures.push(...other.departures.splice(other.departures.indexOf(early), 1));
    }
  }
  return told;
}

/** Whether one stands in the other's place, whatever it says. */
function isSameKind(one: Departure, other: Departure): boolean {
  if (one.kind !== other.kind) return false;
  if (one.kind === 'send' && other.kind === 'send')
    return one.to === other.to && one.message.type === other.message.type;
  return !('to' in one && 'to' in other) || one.to === other.to;
}
