import { Instrumenter } from '@stryker-mutator/instrumenter';
import { ts } from 'ts-morph';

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
  shouldIgnore: (path: object) => ((path as Place).node.type === 'ThrowStatement' ? 'error message' : undefined),
};

/** Every change that Stryker's mutators make of a program. They leave types alone. */
export async function changesOf(name: string, program: string): Promise<readonly Change[]> {
  const instrumenter = new Instrumenter(silentLogger);
  const { mutants } = await instrumenter.instrument([{ name, content: program, mutate: true }], {
    plugins: null,
    ignorers: [errorTexts],
    excludedMutations: [],
  });
  const file = ts.createSourceFile(name, program, ts.ScriptTarget.Latest, true);
  const offset = ({ line, column }: { readonly line: number; readonly column: number }): number =>
    file.getPositionOfLineAndCharacter(line, column);
  return mutants
    .filter(({ status }) => status !== 'Ignored')
    .map(({ location: { start, end }, mutatorName, replacement }) => {
      const was = program.slice(offset(start), offset(end));
      // Between others of its kind, an exchanged && or || would bind differently.
      const becomes = mutatorName === 'LogicalOperator' ? `(${replacement})` : replacement;
      return changeAt(
        file,
        offset(start),
        `${inShort(was)} → ${inShort(replacement)}`,
        program.slice(0, offset(start)) + becomes + program.slice(offset(end)),
      );
    });
}

/** Describes a change that starts at a character offset of the original file. */
export function changeAt(file: ts.SourceFile, offset: number, change: string, code: string): Change {
  const { line } = file.getLineAndCharacterOfPosition(offset);
  return {
    line: line + 1,
    in: topLevelNameAt(file, offset),
    at: file.text.split('\n')[line]?.trim() ?? '',
    change,
    code,
  };
}

/** Returns the name of the top-level declaration that contains the offset, or '' if there is none. */
function topLevelNameAt(file: ts.SourceFile, offset: number): string {
  const declarations = file.statements.flatMap((statement): readonly ts.NamedDeclaration[] => {
    if (ts.isVariableStatement(statement)) return statement.declarationList.declarations;
    return ts.isFunctionDeclaration(statement) || ts.isClassDeclaration(statement) ? [statement] : [];
  });
  return declarations.find(({ pos, end }) => pos <= offset && offset < end)?.name?.getText() ?? '';
}

const LENGTH_MAX = 100;

export function inShort(code: string): string {
  const line = code.replace(/\s+/g, ' ');
  return line.length > LENGTH_MAX ? `${line.slice(0, LENGTH_MAX)}…` : line;
}
