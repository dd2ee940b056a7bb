import { Node, Project } from 'ts-morph';

/** Name and body of each test that a suite declares as `test('name', () => …)`. */
export function bodiesIn(suite: string): readonly (readonly [name: string, body: string])[] {
  const file = new Project({ useInMemoryFileSystem: true, skipLoadingLibFiles: true }).createSourceFile(
    'suite.ts',
    suite,
  );
  return file.getStatements().flatMap((statement) => {
    const call = Node.isExpressionStatement(statement) ? statement.getExpression() : undefined;
    if (!Node.isCallExpression(call) || call.getExpression().getText() !== 'test') return [];
    const [name, run] = call.getArguments();
    if (!Node.isStringLiteral(name) || !Node.isArrowFunction(run)) return [];
    const body = run.getBody();
    return [[name.getLiteralValue(), Node.isBlock(body) ? run.getBodyText() : dedent(body.getText())] as const];
  });
}

/** Removes the common indentation from every line but the first, which has none. */
function dedent(text: string): string {
  const [first = '', ...others] = text.split('\n');
  const indents = others.filter((line) => line.trim() !== '').map((line) => line.length - line.trimStart().length);
  const indent = indents.length === 0 ? 0 : Math.min(...indents);
  return [first, ...others.map((line) => line.slice(indent))].join('\n');
}
