import type { Step } from '../chain/execution-graph.ts';
import type { CallPath, PathLine, ValueOrigin } from '../recorder/call-path.ts';
import { withoutRepeatedOrigins, type RecordedCase } from '../recorder/recorded-case.ts';
import type { StepPosition } from '../recorder/recording.ts';
import type { FailureListing } from './list-failure.ts';
import { describeListedLine, withBlockStarts, type ListedLine } from './listed-line.ts';

const ORIGINS_PER_LINE_MAX = 2;

/** Turns listings into text. The first is headed by the `moment` at which it goes wrong, and the others by their start. */
export function describeListings(
  recorded: RecordedCase,
  listings: readonly FailureListing[],
  moment: Step,
  source: readonly string[],
): readonly CallPath[] {
  const isRun = recorded.rerun.outcome.run !== undefined;
  const describeLine = (line: ListedLine, start: StepPosition): PathLine => {
    const { turn, step } = line.step;
    const { number: during } = recorded.headingOf(turn);
    return {
      ...describeListedLine(line, source),
      origins: originsOf(recorded, line),
      ...(turn !== start.turn && during !== undefined && { during }),
      ...(isRun && step > (turn === start.turn ? start.step : 0) && { isAfterWrite: true }),
    };
  };
  return listings.map(({ entry, lines, stops }, i) => {
    const headed = i === 0 ? moment : (stops && lines[0]?.step) || entry;
    const { number } = recorded.headingOf(entry.turn);
    const { function: name, line: firstLine } = entry.statement;
    const described = withoutRepeatedOrigins(lines.map((line) => describeLine(line, stops ? headed : entry)));
    return {
      ...recorded.headingOf(headed.turn, recorded.firstStepOfPath(headed)),
      ...(headed.turn !== entry.turn && { continues: number === undefined ? {} : { number } }),
      functions: [name],
      firstLine,
      ...(i === 0 && { isDeciding: true }),
      ...(stops ? { stops } : i > 0 && entry.caller && { calledBy: entry.caller.statement.function }),
      lines: stops ? described.map((line) => ({ ...line, depth: 0 })) : withBlockStarts(described, source, firstLine),
    };
  });
}

/**
 * Chooses among the origins that a whole path has. A listing gives those of the values that its notes state, and of the
 * data on which a test or a result rests. Without a line to follow, a value that nothing has set may still be the fault.
 */
function originsOf(recorded: RecordedCase, { executions, note = '', isContext }: ListedLine): readonly ValueOrigin[] {
  const all = executions.flatMap((step) => recorded.originsOf(step));
  const isTest = executions.some(({ statement }) => statement.kind === 'condition');
  if (isContext) return all.filter(({ line, value }) => isTest && line !== undefined && value !== undefined).slice(-1);
  const facts = note.split('; ');
  const informative = all.filter(
    ({ name, value, line, kind, number }) =>
      line !== undefined ||
      facts.includes(`${name} is ${value}`) ||
      (kind === 'start' && (value === 'undefined' || number !== undefined)),
  );
  const named = informative.filter(({ name }) => note.includes(name));
  const isAction = executions.some(({ changes, actions }) => changes.length + actions.length > 0);
  return (named.length > 0 || isAction ? named : informative.toReversed()).slice(0, ORIGINS_PER_LINE_MAX);
}
