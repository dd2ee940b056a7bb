import type { ExampleLine } from '../../../../explain/failure.ts';
import type { Pointers } from './pointers.ts';

/** An example with more lines than this loses the calls that its excerpt doesn't quote. */
const LINES_MAX = 10;
/** The calls just before the failure are kept too. */
const LAST_LINES = 2;

export function coversCall({ call, lastCall = call }: ExampleLine, number: number | null | undefined): boolean {
  return call !== undefined && typeof number === 'number' && call <= number && number <= (lastCall ?? call);
}

export function numberOf({ call, lastCall }: ExampleLine): string {
  return call === undefined ? '' : `${call}${lastCall === undefined ? '' : `–${lastCall}`}.`;
}

/** Replaces the stretches of a long example in which none of the `quoted` calls lies. */
export function withoutUnquotedCalls(
  lines: readonly ExampleLine[],
  quoted: readonly (number | null)[],
  omittedLines: Pointers['omittedLines'],
): readonly ExampleLine[] {
  if (omittedLines === null || lines.length <= LINES_MAX || quoted.length === 0) return lines;
  const first = lines.findIndex(({ call }) => call !== undefined);
  const groups: ExampleLine[][] = [];
  let isInStretch = false;
  for (const [i, line] of lines.entries()) {
    const isOuter = i <= first || i >= lines.length - LAST_LINES;
    const isOmitted = !isOuter && line.call !== undefined && !quoted.some((number) => coversCall(line, number));
    if (isOmitted && isInStretch) groups.at(-1)?.push(line);
    else groups.push([line]);
    isInStretch = isOmitted;
  }
  return groups.flatMap((group) => {
    const [call, lastCall] = [group[0]?.call, group.at(-1)?.lastCall ?? group.at(-1)?.call];
    return group.length > 2 && call && lastCall ? { call, lastCall, text: `(other calls, ${omittedLines})` } : group;
  });
}
