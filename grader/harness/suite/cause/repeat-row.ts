import type { StateCopy } from '../../trace/events.ts';
import type { Call } from '../bench.ts';
import type { Holder } from '../holder.ts';
import { TestFailure } from '../session.ts';
import { describeCall, type CallOutcome, type Row } from '../row.ts';
import type { Deed } from './deed.ts';
import type { Again } from './trials.ts';
import { isRecord } from '../../kernel/plain.ts';

/** Makes a failing row of a table again; `run` notes what came of each call, and throws where the row fails. */
export function repeatRow(row: Row, run: (holder: Holder, calls: CallOutcome[]) => Promise<void>): Again {
  return async (holder) => {
    const calls: CallOutcome[] = [];
    try {
      await run(holder, calls);
      return { deeds: deedsOf(row, calls) };
    } catch (thrown) {
      if (!(thrown instanceof TestFailure)) throw thrown;
      // Code that can't go on may say so in many ways; what counts is at which call. But a wrong outcome has to be the very same: a function
      // that does no wrong may spoil the row in another way, where it reads a note that the reference beside it doesn't write.
      const isError = thrown.verdict === 'learner-error';
      const failure = `${thrown.verdict} at call ${calls.length}: ${isError ? '' : (thrown.failure.got ?? '')}`;
      const call = row.calls[calls.length];
      const last: readonly Deed[] = call
        ? [{ ...aboutCall(row, call), before: {}, after: {}, departures: [], threw: thrown.failure.summary }]
        : [];
      return { deeds: [...deedsOf(row, calls), ...last], failure, isError };
    }
  };
}

function deedsOf(row: Row, calls: readonly CallOutcome[]): readonly Deed[] {
  const states = [row.state ?? {}, ...calls.map(({ state }) => state)] as unknown as readonly StateCopy[];
  // How far a call has come when the next one is made is each design's own affair: only what both have done can be compared.
  const isCutShort = (i: number): boolean => row.calls[i]?.timers !== undefined && i + 1 < calls.length;
  return calls.flatMap(({ effects, result }, i): Deed[] => {
    if (isCutShort(i)) return [];
    const first = isCutShort(i - 1) ? i - 1 : i;
    const all = first < i ? [...(calls[first]?.effects ?? []), ...effects] : effects;
    return [
      {
        ...aboutCall(row, row.calls[i] ?? { call: '' }),
        before: states[first] ?? {},
        after: states[i + 1] ?? {},
        // What a function returns is its result, and told as that.
        departures: all.filter(({ kind }) => kind !== 'answer'),
        result,
      },
    ];
  });
}

/** Some calls are given whole histories. */
const EVENT_LENGTH_MAX = 240;

function inShort(text: string): string {
  return text.length > EVENT_LENGTH_MAX ? `${text.slice(0, EVENT_LENGTH_MAX)}…` : text;
}

function aboutCall(row: Row, call: Call): Pick<Deed, 'node' | 'event' | 'function' | 'reply'> {
  return {
    ...(row.state && { node: row.self ?? 'S1' }),
    event: inShort(describeCall(row, call)),
    function: call.call,
    ...(isRecord(call.with) && { reply: call.with['reply'] }),
  };
}
