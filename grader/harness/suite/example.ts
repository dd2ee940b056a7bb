import { isEqual, isRecord } from '../kernel/plain.ts';
import type { Call } from './fixture.ts';
import type { ExampleLine } from './outcome.ts';
import type { Problem } from './problem.ts';
import { rowLines, type CallOutcome, type Row } from './row.ts';
import type { WrongStep } from './steps.ts';

/** A longer call is spelled out only once if it is repeated. */
const REPEATED_LENGTH_MAX = 140;

/** The part of a row that its failure is about. */
export interface Focus extends Pick<Problem, 'callNumber' | 'shown'> {
  readonly wrongStep?: WrongStep;
}

/**
 * Describes a failing row for the short report. It leaves out the calls after the failure, and fields that add nothing.
 * `outcomes` are those of the calls that finished.
 */
export function exampleOf(
  row: Row,
  outcomes: readonly CallOutcome[],
  { callNumber, shown = row.shown, wrongStep }: Focus = {},
): readonly ExampleLine[] {
  if (shown) return linesThrough(shown, wrongStep).map((text) => ({ text }));
  const lastCall = callNumber ?? outcomes.length + 1;
  const calls = row.calls.map((call, i) =>
    withoutImpliedType(withoutUnchangedFields(call, outcomes[i - 1]?.state ?? row.state)),
  );
  return rowLines({ ...row, calls }, lastCall).map((line, i, lines) =>
    line.call !== undefined && line.text.length > REPEATED_LENGTH_MAX && line.text === lines[i - 1]?.text
      ? { call: line.call, text: 'the same call again' }
      : line,
  );
}

/** In `shown`, the line that starts with `3. ` describes step 3. */
function linesThrough(shown: readonly string[], step: WrongStep | undefined): readonly string[] {
  const end = step ? shown.findIndex((line) => line.startsWith(`${step.number + 1}. `)) : -1;
  return end < 0 ? shown : shown.slice(0, end);
}

function withoutUnchangedFields({ sets = {}, ...call }: Call, before: object = {}): Call {
  const changed = Object.entries(sets).filter(
    ([field, value]) => !isEqual(value, (before as Record<string, unknown>)[field]),
  );
  return { ...call, ...(changed.length > 0 && { sets: Object.fromEntries(changed) }) };
}

/** The name `onRequestVote` already gives the type of its message. */
function withoutImpliedType(call: Call): Call {
  if (!isRecord(call.with) || 'signature' in call.with) return call;
  const { type, ...fields } = call.with;
  return typeof type === 'string' && call.call.toLowerCase() === `on${type.toLowerCase()}`
    ? { ...call, with: fields }
    : call;
}
