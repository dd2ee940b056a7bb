import { RowFailure } from '../../harness/suite/verbs/table.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import { TestFailure } from '../../harness/suite/test-failure.ts';
import { describeCall, withExplicitArguments } from '../example/describe-row.ts';
import type { CallOutcome, Row } from '../../harness/suite/row.ts';
import type { StepRecord } from './step-record.ts';
import type { Reproducer } from '../../explain/cause/trials.ts';
import { isRecord } from '../../harness/kernel/plain.ts';

/**
 * Returns a function that reruns a failing table-test row, for the search for the faulty function. `run` must append
 * each call's outcome to `calls` and throw if the row fails.
 */
export function repeatRow(row: Row, run: (host: CodeHost, calls: CallOutcome[]) => Promise<void>): Reproducer {
  return async (host) => {
    const calls: CallOutcome[] = [];
    try {
      await run(host, calls);
      return { steps: recordsOf(row, calls) };
    } catch (thrown) {
      if (!(thrown instanceof TestFailure)) throw thrown;
      // Errors are identified by the failing call, since their messages vary. Wrong outcomes must match exactly: a
      // correct function may fail the row differently when it reads private data that the reference solution doesn't
      // write.
      const isError = thrown.verdict === 'learner-error';
      const failure = `${thrown.verdict} at call ${calls.length}: ${isError ? '' : (thrown.failure.got ?? '')}`;
      const last: readonly StepRecord[] = row.calls[calls.length]
        ? [
            {
              ...identifyCall(row, withExplicitArguments(row, calls), calls.length),
              callNumber: calls.length + 1,
              before: {},
              after: {},
              departures: [],
              threw: thrown.failure.summary,
            },
          ]
        : [];
      const checkedCall = thrown instanceof RowFailure ? thrown.focus?.callNumber : undefined;
      return { steps: [...recordsOf(row, calls), ...last], failure, isError, checkedCall };
    }
  };
}

function recordsOf(row: Row, calls: readonly CallOutcome[]): readonly StepRecord[] {
  const states = [row.state ?? {}, ...calls.map(({ state }) => state)] as unknown as readonly StateCopy[];
  const shown = withExplicitArguments(row, calls);
  // A call with a `timers` limit is interrupted by the next one. How far it gets depends on the solution, so the two
  // are compared as one step. That also holds if the next one throws, and so is missing from `calls`.
  const isInterrupted = (i: number): boolean => row.calls[i]?.timers !== undefined && i + 1 < row.calls.length;
  return calls.flatMap(({ effects, result }, i): StepRecord[] => {
    if (isInterrupted(i)) return [];
    const first = isInterrupted(i - 1) ? i - 1 : i;
    const all = first < i ? [...(calls[first]?.effects ?? []), ...effects] : effects;
    return [
      {
        ...identifyCall(row, shown, i),
        callNumber: i + 1,
        before: { ...states[first], ...row.calls[first]?.sets, ...row.calls[i]?.sets },
        after: states[i + 1] ?? {},
        // The emitted effects, except `answer`, which duplicates `result`.
        departures: all.filter(({ kind }) => kind !== 'answer'),
        result,
      },
    ];
  });
}

/** Call descriptions are truncated, because some arguments are whole histories. */
const EVENT_LENGTH_MAX = 240;

function truncate(text: string): string {
  return text.length > EVENT_LENGTH_MAX ? `${text.slice(0, EVENT_LENGTH_MAX)}…` : text;
}

function identifyCall(row: Row, shown: Row, index: number): Pick<StepRecord, 'node' | 'event' | 'function' | 'reply'> {
  const call: Call = shown.calls[index] ?? { call: '' };
  return {
    ...(row.state && { node: row.self ?? 'S1' }),
    event: truncate(describeCall(call)),
    function: call.call,
    ...(isRecord(call.with) && { reply: call.with['reply'] }),
  };
}
