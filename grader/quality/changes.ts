import { Instrumenter } from '@stryker-mutator/instrumenter';

/** A program with one small mechanical edit, made by somebody who knows nothing of what it is for. */
export interface Change {
  /** Counted from 1. */
  readonly line: number;
  /** Name of the function, class or constant at top level that it is in. */
  readonly in: string;
  /** The line in which it begins, as it was. */
  readonly at: string;
  /** What stood there, and what stands there now: `a > b → a >= b`. */
  readonly change: string;
  /** The whole program. */
  readonly code: string;
}

const quiet = (): void => undefined;
const isOff = (): boolean => false;
const silentLogger = {
  isTraceEnabled: isOff,
  isDebugEnabled: isOff,
  isInfoEnabled: isOff,
  isWarnEnabled: isOff,
  isErrorEnabled: isOff,
  isFatalEnabled: isOff,
  trace: quiet,
  debug: quiet,
  info: quiet,
  warn: quiet,
  error: quiet,
  fatal: quiet,
};

/** What of Babel's syntax tree the rule below reads. */
interface Place {
  readonly node: { readonly type: string };
}

/** No rule of a paper is in an error's words, so nobody is to test them. */
const errorTexts = {
  shouldIgnore: (path: object) =>
    (path as Place).node.type === 'ThrowStatement' ? 'the words of an error' : undefined,
};

/** Every change that Stryker's mutators make of a program. They leave types alone. */
export async function changesOf(name: string, program: string): Promise<readonly Change[]> {
  const instrumenter = new Instrumenter(silentLogger);
  const { mutants } = await instrumenter.instrument([{ name, content: program, mutate: true }], {
    plugins: null,
    ignorers: [errorTexts],
    excludedMutations: [],
  });
  const lines = program.split('\n');
  const startOf = lines.map(() => 0);
  for (let i = 1; i < lines.length; i++) startOf[i] = (startOf[i - 1] ?? 0) + (lines[i - 1]?.length ?? 0) + 1;
  const offset = ({ line, column }: { readonly line: number; readonly column: number }): number =>
    (startOf[line] ?? 0) + column;
  return mutants
    .filter(({ status }) => status !== 'Ignored')
    .map(({ location: { start, end }, mutatorName, replacement }) => {
      const was = program.slice(offset(start), offset(end));
      // Between others of its kind, an exchanged && or || would bind differently.
      const becomes = mutatorName === 'LogicalOperator' ? `(${replacement})` : replacement;
      return changeAt(
        program,
        start,
        `${inShort(was)} → ${inShort(replacement)}`,
        program.slice(0, offset(start)) + becomes + program.slice(offset(end)),
      );
    });
}

/** A change that begins in a line, counted from 0. */
export function changeAt(program: string, { line }: { readonly line: number }, change: string, code: string): Change {
  const lines = program.split('\n');
  return { line: line + 1, in: nameAround(lines.slice(0, line + 1)), at: lines[line]?.trim() ?? '', change, code };
}

/** Whatever stands at top level begins at the margin. */
function nameAround(linesUpTo: readonly string[]): string {
  const heads = linesUpTo.map(
    (line) => /^(?:export )?(?:async )?(?:function\*?|class|const|let) (\w+)/.exec(line)?.[1],
  );
  return heads.findLast((name) => name !== undefined) ?? '';
}

const LENGTH_MAX = 100;

export function inShort(code: string): string {
  const line = code.replace(/\s+/g, ' ');
  return line.length > LENGTH_MAX ? `${line.slice(0, LENGTH_MAX)}…` : line;
}
