import { clip } from '../../harness/protocol/value-text.ts';
import { isInside, type Step } from '../chain/execution-graph.ts';
import { valueFact, type CallPath, type PathLine, type ValueOrigin } from '../recorder/call-path.ts';
import { withoutRepeatedOrigins, type RecordedCase } from '../recorder/recorded-case.ts';
import type { StepPosition } from '../recorder/recording.ts';
import { overlaps, type StatePath } from '../recorder/state-paths.ts';
import type { FoundWrite } from './find-writes.ts';
import type { FailureListing } from './list-call.ts';
import { describeListedLine, withBlockStarts, type ListedLine } from './listed-line.ts';

const ORIGINS_PER_LINE_MAX = 2;
const NAME_LENGTH_MAX = 40;

/** Turns listings into text. A listed call is headed by the `moment` at which it goes wrong, and its helpers by their start. */
export function describeListings(
  recorded: RecordedCase,
  listings: readonly FailureListing[],
  moment: Step | undefined,
  source: readonly string[],
): readonly CallPath[] {
  const isRun = recorded.rerun.outcome.run !== undefined;
  const hasLeftover = listings.some(({ lines }) => lines.some(({ leftover }) => leftover));
  const describeLine = (
    line: ListedLine,
    start: StepPosition,
    isWanted: (origin: ValueOrigin) => boolean,
  ): PathLine => {
    const { turn, step } = line.step;
    const { number: during } = recorded.headingOf(turn);
    return {
      ...describeListedLine(line, source),
      origins: (leftoverOriginOf(recorded, line) ?? originsOf(recorded, line)).filter(isWanted),
      ...(turn !== start.turn && during !== undefined && { during }),
      ...(isRun && step > (turn === start.turn ? start.step : 0) && { isAfterWrite: true }),
    };
  };
  return listings.map(({ entry, lines, stops, write, isAside }, i) => {
    const isMain = i === 0 && moment !== undefined;
    const isFragment = !isMain && (stops ?? write ?? isAside) !== undefined;
    const headed = isMain ? moment : (write?.step ?? ((isFragment && lines[0]?.step) || entry));
    const { number } = recorded.headingOf(entry.turn);
    const { function: name, line: firstLine } = entry.statement;
    // Beside a value of an earlier era, the origins of the others would only distract.
    const isWanted = ({ eras }: ValueOrigin): boolean => eras !== undefined || (!write && !hasLeftover);
    const described = withoutRepeatedOrigins(
      lines.map((line) => describeLine(line, isFragment ? headed : entry, isWanted)),
    );
    return {
      ...recorded.headingOf(headed.turn, recorded.firstStepOfPath(headed)),
      ...(headed.turn !== entry.turn && { continues: number === undefined ? {} : { number } }),
      functions: [name],
      firstLine,
      ...(isMain && { isDeciding: true }),
      ...(stops && { stops }),
      ...(isAside && { isAside }),
      ...(write && { wrote: describeWrite(write, entry) }),
      ...(!isMain && !isFragment && entry.caller && { calledBy: entry.caller.statement.function }),
      lines: withBlockStarts(described, source, isFragment ? (described[0]?.line ?? firstLine) : firstLine),
    };
  });
}

function describeWrite({ graph, step, path, reader }: FoundWrite, entry: Step): NonNullable<CallPath['wrote']> {
  const written = step.changes.find((change) => overlaps(change.path, path))?.path ?? path;
  const wrote = { line: step.statement.line, name: nameOf(written.length < path.length ? written : path) };
  if (step.root !== reader.step.root) return wrote;
  const calls = graph.steps.filter(({ root, statement }) => root === step.root && statement === entry.statement);
  const isRepeated = calls.length > 1 && !isInside(reader.step, entry);
  return { ...wrote, pass: isRepeated ? { nth: calls.indexOf(entry) + 1 } : {} };
}

/** Writes a path as code, such as `own.acks["S1/3"]`. */
function nameOf([field = '', ...keys]: StatePath): string {
  const accessorOf = (key: string): string =>
    /^[a-z_$][\w$]*$/i.test(key) ? `.${key}` : `[${/^\d+$/.test(key) ? key : JSON.stringify(key)}]`;
  return clip(field + keys.map(accessorOf).join(''), NAME_LENGTH_MAX);
}

function leftoverOriginOf(
  recorded: RecordedCase,
  { leftover: write, executions }: ListedLine,
): readonly ValueOrigin[] | undefined {
  if (!write?.leftover) return undefined;
  const { path, text: value, isItem, era, currentEra } = write.leftover;
  const { number } = recorded.headingOf(write.step.turn);
  const name = nameOf(path);
  const read = executions.flatMap(({ reads }) => reads).find((one) => one.name.endsWith(`.${name}`));
  return [
    {
      name,
      value,
      ...(read && { readAs: read.name }),
      ...(isItem && { isItem }),
      kind: 'set',
      line: write.step.statement.line,
      ...(number !== undefined && { number }),
      eras: [era, currentEra],
    },
  ];
}

/**
 * Chooses among the origins that a whole path has. A listing gives those of the values that its notes state, and of the
 * data on which a test or a result rests. Without a line to follow, a value that nothing has set may still be the fault.
 */
function originsOf(recorded: RecordedCase, { executions, notes, isContext }: ListedLine): readonly ValueOrigin[] {
  const all = executions.flatMap((step) => recorded.originsOf(step));
  const isTest = executions.some(({ statement }) => statement.kind === 'condition');
  if (isContext) return all.filter(({ line, value }) => isTest && line !== undefined && value !== undefined).slice(-1);
  const informative = all.filter(
    ({ name, value, line, kind, number }) =>
      line !== undefined ||
      notes.includes(valueFact(name, value)) ||
      (kind === 'start' && (value === 'undefined' || number !== undefined)),
  );
  const named = informative.filter(({ name }) => notes.some((note) => note.includes(name)));
  const isAction = executions.some(({ changes, actions }) => changes.length + actions.length > 0);
  return (named.length > 0 || isAction ? named : informative.toReversed()).slice(0, ORIGINS_PER_LINE_MAX);
}
