import { ts } from 'ts-morph';
import { analyzeSource } from '../../support/analyze-source.ts';

/** `grade class` parses untrusted files in its main process, and crafted input can take exponential time. */
const PARSE_TIMEOUT_MS = 1000;
const SOURCE_LENGTH_MAX = 256 * 1024;

/**
 * Returns the 1-based line that declares a top-level function, or an object's member such as `log.termAt`.
 * Returns undefined if there is no such declaration or the file exceeds the parsing limits.
 */
export function findDeclarationLine(source: string, path: string): number | undefined {
  if (source.length > SOURCE_LENGTH_MAX) return undefined;
  const file = analyzeSource(source, PARSE_TIMEOUT_MS, (parsed) => parsed);
  if (!file) return undefined;
  let found: ts.Node | undefined = file;
  for (const part of path.split('.')) {
    found = declarationsIn(found).find(
      ({ name }) => name && (ts.isIdentifier(name) || ts.isStringLiteral(name)) && name.text === part,
    );
    if (!found) return undefined;
  }
  return file.getLineAndCharacterOfPosition(found.getStart(file)).line + 1;
}

function declarationsIn(node: ts.Node): readonly ts.NamedDeclaration[] {
  if (ts.isSourceFile(node))
    return node.statements.flatMap((statement): readonly ts.NamedDeclaration[] => {
      if (ts.isVariableStatement(statement)) return statement.declarationList.declarations;
      return ts.isFunctionDeclaration(statement) ? [statement] : [];
    });
  let value = ts.isVariableDeclaration(node) || ts.isPropertyAssignment(node) ? node.initializer : undefined;
  // Unwrap `{…} as const`, `{…} satisfies T` and `Object.freeze({…})`.
  while (value && !ts.isObjectLiteralExpression(value)) {
    if (ts.isAsExpression(value) || ts.isSatisfiesExpression(value) || ts.isParenthesizedExpression(value))
      value = value.expression;
    else value = ts.isCallExpression(value) ? value.arguments[0] : undefined;
  }
  return value?.properties ?? [];
}
