import { ts } from 'ts-morph';

/** A correct file with one bug on a known line. All other lines keep their numbers. */
export interface OneLineEdit {
  readonly kind: 'deletion' | 'operator';
  readonly line: number;
  readonly code: string;
}

const { SyntaxKind } = ts;

const WRONG_OPERATORS: ReadonlyMap<ts.SyntaxKind, string> = new Map([
  [SyntaxKind.LessThanToken, '<='],
  [SyntaxKind.LessThanEqualsToken, '<'],
  [SyntaxKind.GreaterThanToken, '>='],
  [SyntaxKind.GreaterThanEqualsToken, '>'],
  [SyntaxKind.EqualsEqualsEqualsToken, '!=='],
  [SyntaxKind.AmpersandAmpersandToken, '||'],
  [SyntaxKind.BarBarToken, '&&'],
  [SyntaxKind.PlusToken, '-'],
  [SyntaxKind.MinusToken, '+'],
]);

/** Lists the edits that forget a statement or an early exit, or that use a wrong operator. Some are harmless. */
export function oneLineEditsOf(source: string): readonly OneLineEdit[] {
  const file = ts.createSourceFile('solution.ts', source, ts.ScriptTarget.Latest, true);
  const edits: OneLineEdit[] = [];
  const replace = (kind: OneLineEdit['kind'], node: ts.Node, text: string): void => {
    const { line } = file.getLineAndCharacterOfPosition(node.getStart());
    edits.push({ kind, line: line + 1, code: source.slice(0, node.getStart()) + text + source.slice(node.end) });
  };
  const visit = (node: ts.Node): void => {
    if (isForgettable(node)) replace('deletion', node, '\n'.repeat(node.getText().split('\n').length - 1));
    if (ts.isBinaryExpression(node)) {
      const wrong = WRONG_OPERATORS.get(node.operatorToken.kind);
      if (wrong !== undefined) replace('operator', node.operatorToken, wrong);
    }
    ts.forEachChild(node, visit);
  };
  ts.forEachChild(file, visit);
  return edits;
}

function isForgettable(node: ts.Node): boolean {
  const isGuard = ts.isIfStatement(node) && !node.elseStatement && !ts.isBlock(node.thenStatement);
  return (isGuard || ts.isExpressionStatement(node)) && ts.isBlock(node.parent);
}
