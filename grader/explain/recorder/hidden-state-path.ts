import type { Reproducer } from '../cause/trials.ts';
import type { CallPath } from './call-path.ts';
import { executedLines, describeExecutedLine, type ExecutedLine } from './executed-lines.ts';
import type { RecordableSubmission } from './recorded-case.ts';
import { record } from './recording.ts';
import type { Statement } from './statements.ts';

const LINES_PER_CALL_MAX = 4;

/**
 * Shows the last call that uses a variable outside the state, and the call that changed one before it. Such code may
 * run differently each time, so it is recorded only once, and its calls have no numbers that refer to the failing run.
 */
export async function findHiddenStateCalls(
  submission: RecordableSubmission,
  reproduce: Reproducer,
): Promise<readonly CallPath[] | undefined> {
  const { host, statements, source } = submission;
  const variables = changedOuterVariables(statements);
  // If the data is changed only through an alias, no line is known to matter.
  if (variables.size === 0) return undefined;
  const isRelevant = (names: readonly string[]): boolean => names.some((name) => variables.has(name));
  const watched = new Set(
    statements.flatMap(({ reads, changes = [] }, id) => (isRelevant([...reads, ...changes]) ? id : [])),
  );
  if (await host.load(0)) return undefined;
  const rerun = await record(host, reproduce, { statements, isExample: false, turns: new Map(), watched });
  const lines = rerun ? executedLines(rerun, submission).filter(({ kind }) => kind !== 'entry' && kind !== 'end') : [];
  const last = lines.at(-1);
  if (!last) return undefined;
  const write = lines.findLast(
    (line) => line.turn < last.turn && line.statements.some((id) => isRelevant(statements[id]?.changes ?? [])),
  );
  const pathOf = ({ turn, call }: ExecutedLine): CallPath => {
    const firstExecutions = lines
      .filter((line) => line.call === call && line.turn === turn && line.nth === 1)
      .slice(0, LINES_PER_CALL_MAX)
      .sort((a, b) => a.line - b.line);
    const node = rerun?.outcome.run && rerun.turns[turn]?.node;
    return {
      functions: [...new Set(firstExecutions.map((line) => line.function))],
      ...(node !== undefined && { node }),
      ...(turn === last.turn && { isDeciding: true }),
      isFromAnotherRun: true,
      ...(write && turn === last.turn && { isLaterCall: true }),
      lines: firstExecutions.map((line, rank) => ({ ...describeExecutedLine(line, source), depth: 0, rank })),
    };
  };
  return (write ? [write, last] : [last]).map(pathOf);
}

/** Returns the variables that some function changes without declaring them. */
function changedOuterVariables(statements: readonly Statement[]): ReadonlySet<string> {
  const declared = new Set(statements.flatMap((one) => (one.declares ?? []).map((name) => `${one.function} ${name}`)));
  // The recorder doesn't list the parameter `state` among a function's variables.
  const isOuter = (one: Statement, name: string): boolean =>
    name !== 'state' && !declared.has(`${one.function} ${name}`);
  return new Set(statements.flatMap((one) => (one.changes ?? []).filter((name) => isOuter(one, name))));
}
