import { ts } from 'ts-morph';
import { localNameOf } from '../../explain/recorder/statements.ts';

/** Returns the lines of an exported function and of all top-level declarations that it can reach by name. */
export function linesReachableFrom(source: string, exportName: string): readonly number[] {
  const file = ts.createSourceFile('solution.ts', source, ts.ScriptTarget.Latest, true);
  const lineAt = (position: number): number => file.getLineAndCharacterOfPosition(position).line + 1;
  const reached = new Set<ts.Statement>();
  const reach = (name: string | undefined): void => {
    for (const statement of file.statements.filter(
      (one) => namesDeclaredBy(one).includes(name ?? '') && !reached.has(one),
    )) {
      reached.add(statement);
      visit(statement);
    }
  };
  const visit = (node: ts.Node): void => (ts.isIdentifier(node) ? reach(node.text) : ts.forEachChild(node, visit));
  for (const name of [exportName.split('.')[0], localNameOf(exportName)]) reach(name);
  return [...reached].flatMap((statement) => {
    const first = lineAt(statement.getStart());
    return Array.from({ length: lineAt(statement.end) - first + 1 }, (_, i) => first + i);
  });
}

function namesDeclaredBy(statement: ts.Statement): readonly (string | undefined)[] {
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.map(({ name }) => name.getText());
  return ts.isFunctionDeclaration(statement) || ts.isClassDeclaration(statement) ? [statement.name?.text] : [];
}
