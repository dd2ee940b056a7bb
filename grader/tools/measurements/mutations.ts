import { Instrumenter } from '@stryker-mutator/instrumenter';
import { ts } from 'ts-morph';
import { applySplices, type Splice } from '../../teaching/authoring/splice.ts';

/** A program with one small, automatically generated edit. */
export interface Mutation {
  /** 1-based. */
  readonly line: number;
  /** Name of the enclosing top-level function, class or variable. */
  readonly in: string;
  /** The original text of the line on which the edit starts. */
  readonly at: string;
  /** A description of the edit, such as `a > b → a >= b`. */
  readonly change: string;
  /** The whole mutated program. */
  readonly code: string;
}

/** Returns the mutations of a program, which is the source of the correct solution `design`. */
export type Mutator = (program: string, design: string) => readonly Mutation[] | Promise<readonly Mutation[]>;

const noop = (): void => undefined;
const isOff = (): boolean => false;
const silentLogger = {
  isTraceEnabled: isOff,
  isDebugEnabled: isOff,
  isInfoEnabled: isOff,
  isWarnEnabled: isOff,
  isErrorEnabled: isOff,
  isFatalEnabled: isOff,
  trace: noop,
  debug: noop,
  info: noop,
  warn: noop,
  error: noop,
  fatal: noop,
};

/** The part of Babel's `NodePath` that the ignorer below reads. */
interface BabelPath {
  readonly node: { readonly type: string };
}

/** Skips `throw` statements: error messages are no part of a protocol, so the suites don't test them. */
const throwIgnorer = {
  shouldIgnore: (path: object) => ((path as BabelPath).node.type === 'ThrowStatement' ? 'error message' : undefined),
};

/** Returns every mutation that Stryker generates for a program. Types are not mutated. */
export async function strykerMutations(program: string): Promise<readonly Mutation[]> {
  const name = 'program.ts';
  const instrumenter = new Instrumenter(silentLogger);
  const { mutants } = await instrumenter.instrument([{ name, content: program, mutate: true }], {
    plugins: null,
    legacyDecorators: false,
    ignorers: [throwIgnorer],
    excludedMutations: [],
  });
  const file = ts.createSourceFile(name, program, ts.ScriptTarget.Latest, true);
  const offset = ({ line, column }: { readonly line: number; readonly column: number }): number =>
    file.getPositionOfLineAndCharacter(line, column);
  return mutants
    .filter(({ status }) => status !== 'Ignored')
    .map(({ location, mutatorName, replacement }) => {
      const [start, end] = [offset(location.start), offset(location.end)];
      // Without parentheses, swapping && and || inside a chain would change the grouping.
      const text = mutatorName === 'LogicalOperator' ? `(${replacement})` : replacement;
      const change = `${abbreviateCode(program.slice(start, end))} → ${abbreviateCode(replacement)}`;
      return mutationAt(file, start, change, [{ start, end, text }]);
    });
}

/** Describes a change that starts at a character offset of the original file. */
export function mutationAt(file: ts.SourceFile, offset: number, change: string, edits: readonly Splice[]): Mutation {
  const { line } = file.getLineAndCharacterOfPosition(offset);
  return {
    line: line + 1,
    in: topLevelNameAt(file, offset),
    at: file.text.split('\n')[line]?.trim() ?? '',
    change,
    code: applySplices(file.text, edits),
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

export function abbreviateCode(code: string): string {
  const line = code.replace(/\s+/g, ' ');
  return line.length > LENGTH_MAX ? `${line.slice(0, LENGTH_MAX)}…` : line;
}
