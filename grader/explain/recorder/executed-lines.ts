import { clip } from '../../harness/protocol/value-text.ts';
import type { PathLine } from './call-path.ts';
import { JAVASCRIPT_ERRORS } from './javascript-errors.ts';
import type { Execution, Recording, StateRead, StepPosition } from './recording.ts';
import type { SourceOutline, Statement } from './statements.ts';

export const TEXT_LENGTH_MAX = 260;
/** A line shows this many results of the callbacks that are written on it. */
const CALLBACK_NOTES_MAX = 3;

/** One execution of a line, which may have several statements, as in `if (isStale) return;`. */
export interface ExecutedLine
  extends
    Pick<Execution, 'turn' | 'step' | 'call' | 'root' | 'depth' | 'nth' | 'times'>,
    Pick<Statement, 'kind' | 'line' | 'function'> {
  readonly statements: number[];
  readonly notes: string[];
  readonly reads: StateRead[];
  readonly callbackNotes: Set<string>;
  lastLine: number;
  remark: string | undefined;
}

/** Returns the executions as they were at the end of a step: none that began later, and some of them still waiting. */
export function executionsUntil({ executions }: Recording, { turn, step }: StepPosition): readonly Execution[] {
  const isLater = (other: StepPosition): boolean => other.turn > turn || (other.turn === turn && other.step > step);
  const indexes = new Map<number | undefined, number>();
  return executions.flatMap((execution, i) => {
    if (isLater(execution)) return [];
    indexes.set(i, indexes.size);
    const wait = execution.waits.find(({ end }) => !end || isLater(end));
    return {
      ...execution,
      caller: indexes.get(execution.caller),
      ...(wait && { notes: wait.notes, pitfall: undefined }),
    };
  });
}

/** Groups a recording's executions by line. A callback that is written inside a statement's lines joins that statement. */
export function executedLines(
  { executions }: Pick<Recording, 'executions'>,
  { statements }: SourceOutline,
): readonly ExecutedLine[] {
  const lines: ExecutedLine[] = [];
  const lineOfExecution = new Map<number | undefined, ExecutedLine>();
  const lastOfCall = new Map<number, ExecutedLine>();
  for (const [i, execution] of executions.entries()) {
    const statement = statements[execution.statement] as Statement;
    const { kind, line, lastLine } = statement;
    if (execution.depth > 0 && (kind === 'entry' || kind === 'end')) continue;
    const contains = (other: ExecutedLine | undefined): boolean =>
      other !== undefined &&
      other.line <= line &&
      line <= other.lastLine &&
      !other.statements.includes(execution.statement);
    const [caller, previous] = [lineOfExecution.get(execution.caller), lastOfCall.get(execution.call)];
    const isCallback = contains(caller);
    const shared = isCallback ? caller : contains(previous) && previous?.kind !== 'entry' ? previous : undefined;
    const target = shared ?? newLine(execution, statement, caller);
    if (!shared) lines.push(target);
    if (isCallback) addCallbackNotes(target, execution);
    else {
      target.statements.push(execution.statement);
      target.notes.push(...execution.notes);
    }
    target.reads.push(...execution.reads);
    target.lastLine = Math.max(target.lastLine, lastLine);
    target.remark ??= execution.pitfall && JAVASCRIPT_ERRORS[execution.pitfall.kind].pitfall.remark;
    lineOfExecution.set(i, target);
    lastOfCall.set(execution.call, target);
  }
  return lines;
}

function newLine(
  { turn, step, call, root, depth, nth, times }: Execution,
  statement: Statement,
  caller: ExecutedLine | undefined,
): ExecutedLine {
  const { kind, line, lastLine } = statement;
  return {
    turn,
    step,
    call,
    root,
    depth: caller ? caller.depth + 1 : depth,
    nth,
    times,
    kind,
    line,
    lastLine,
    function: statement.function,
    statements: [],
    notes: [],
    reads: [],
    callbackNotes: new Set(),
    remark: undefined,
  };
}

/** The line's own result sums up what its callbacks return, so only their last facts and actions are kept. */
function addCallbackNotes(
  { callbackNotes, remark: known }: ExecutedLine,
  { notes, returnNote, pitfall, outcome }: Execution,
): void {
  if (pitfall && known === undefined) callbackNotes.clear();
  const facts = notes.filter((note) => note !== returnNote);
  for (const note of outcome === 'throws' ? facts : facts.slice(-1)) callbackNotes.add(note);
}

export function describeExecutedLine(executed: ExecutedLine, source: readonly string[]): PathLine {
  const { line, lastLine, depth, nth, times, notes, callbackNotes, remark } = executed;
  const shown = [...callbackNotes].slice(0, CALLBACK_NOTES_MAX);
  const inCallback = [...shown, ...(callbackNotes.size > shown.length ? ['…'] : [])];
  return {
    line,
    lastLine,
    text: joinLines(source.slice(line - 1, lastLine)),
    depth,
    notes: [...inCallback.map((note, i) => (i === 0 ? note : `then ${note}`)), ...notes],
    ...(remark !== undefined && { remark }),
    ...(times > 1 && { repeat: [nth, times] }),
  };
}

/** A line comment would swallow the code that is joined after it. */
export function joinLines(lines: readonly string[]): string {
  const texts = lines.map((text) => text.replace(/(^|[\s;])\/\/[^'"`]*$|^\s*\/\/.*/, '$1').trim());
  const joined = texts
    .filter((text) => text !== '')
    .reduce(
      (all, text) => `${all}${all === '' || /[([]$/.test(all) || /^(\.\w|[)\]])/.test(text) ? '' : ' '}${text}`,
      '',
    );
  return clip(joined, TEXT_LENGTH_MAX);
}
