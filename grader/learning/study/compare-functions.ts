import { ts } from 'ts-morph';
import { lineOf } from '../../grading/diagnosis/syntax/value-sources.ts';
import { codeLinesOf } from '../../base/source/mask-comments.ts';

/** A solution's function, and the learner's function of the same name. */
export interface FunctionPair {
  readonly name: string;
  /** The solution's lines, with their comments. */
  readonly lines: readonly string[];
  /** `isSame` if the two differ only in comments and layout. */
  readonly own: (OwnFunction & { readonly isSame: boolean }) | null;
}

export interface OwnFunction {
  readonly name: string;
  readonly line: number;
  /** Without comments and blank lines, which mostly come from the starter. */
  readonly lines: readonly string[];
}

/** A solution without its imports, divided so that it can be read beside a learner's file. */
export interface FunctionComparison {
  /** The comments above the imports. */
  readonly introduction: readonly string[];
  /** All statements that are not functions, such as types and constants. */
  readonly definitions: readonly string[];
  readonly pairs: readonly FunctionPair[];
  /** The learner's functions that the solution doesn't have. */
  readonly ownHelpers: readonly OwnFunction[];
}

/** Pairs top-level functions by name, in the solution's order. The learner's file need not compile. */
export function compareFunctions(solution: string, learnerCode: string): FunctionComparison {
  const statements = statementsOf(solution);
  const functions = functionsIn(statements);
  const ownFunctions = functionsIn(statementsOf(learnerCode));
  const others = statements.filter((one) => !ts.isImportDeclaration(one) && functionNameOf(one) === undefined);
  const [first] = statements;
  return {
    introduction:
      first && ts.isImportDeclaration(first) ? linesOf(first.getSourceFile().text.slice(0, first.getStart())) : [],
    definitions: linesOf(others.map((one) => one.getFullText()).join('')),
    pairs: Array.from(functions, ([name, statement]) => {
      const own = ownFunctions.get(name);
      return {
        name,
        lines: linesOf(statement.getFullText()),
        own: own ? { ...ownFunction(name, own), isSame: haveSameTokens(own, statement) } : null,
      };
    }),
    ownHelpers: [...ownFunctions].filter(([name]) => !functions.has(name)).map(([name, own]) => ownFunction(name, own)),
  };
}

function statementsOf(text: string): readonly ts.Statement[] {
  return ts.createSourceFile('file.ts', text, ts.ScriptTarget.Latest, true).statements;
}

function functionsIn(statements: readonly ts.Statement[]): ReadonlyMap<string, ts.Statement> {
  return new Map(
    statements.flatMap((statement) => {
      const name = functionNameOf(statement);
      return name === undefined ? [] : [[name, statement] as const];
    }),
  );
}

/** An exported constant counts as a function, because a call may create one, as in `export const f = wrap(g)`. */
function functionNameOf(statement: ts.Statement): string | undefined {
  if (ts.isFunctionDeclaration(statement)) return statement.body && statement.name?.text;
  if (!ts.isVariableStatement(statement)) return undefined;
  const [declaration] = statement.declarationList.declarations;
  const isExported = statement.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword);
  return isExported || ts.isFunctionLike(declaration?.initializer) ? declaration?.name.getText() : undefined;
}

function ownFunction(name: string, statement: ts.Statement): OwnFunction {
  return { name, line: lineOf(statement), lines: codeLinesOf(statement.getText()) };
}

function linesOf(text: string): readonly string[] {
  return text.trim() === '' ? [] : text.trim().split(/\r?\n/);
}

function haveSameTokens(a: ts.Node, b: ts.Node): boolean {
  return tokensOf(a).join('\n') === tokensOf(b).join('\n');
}

function tokensOf(node: ts.Node): readonly string[] {
  if (ts.isJSDoc(node)) return [];
  return ts.isToken(node) ? [node.getText()] : node.getChildren().flatMap(tokensOf);
}
