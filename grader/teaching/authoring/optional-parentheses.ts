import { ts } from 'ts-morph';
import { nodesIn } from '../../grading/diagnosis/syntax/value-sources.ts';
import { applySplices, type Span, type Splice } from './splice.ts';

/** Every combination of pairs is tried, so their number is limited. */
const PAIRS_MAX = 10;

/**
 * Yields programs equivalent to `code`, with and without the parentheses that a formatter adds or removes depending on
 * where lines break. Only pairs that open or close within `span` are varied.
 */
export function* varyParentheses(code: string, span: Span): Generator<string> {
  const file = ts.createSourceFile('design.ts', code, ts.ScriptTarget.ESNext, true);
  const pairs = findOptionalPairs(file)
    .filter((pair) => pair.some(({ start, end }) => start <= span.end && span.start <= end))
    .slice(0, PAIRS_MAX);
  for (let subset = 1; subset < 2 ** pairs.length; subset++) {
    yield applySplices(
      code,
      pairs.flatMap((pair, i) => (subset & (1 << i) ? pair : [])),
    );
  }
}

/** Returns, for each optional pair, the two splices that remove it if it is there and add it otherwise. */
function findOptionalPairs(file: ts.SourceFile): readonly (readonly Splice[])[] {
  return file.statements.flatMap(nodesIn).flatMap((node) => {
    const inner = ts.isParenthesizedExpression(node) ? node.expression : node;
    if (!areParenthesesOptional(inner, node.parent)) return [];
    const opening = { start: node.getStart(), end: inner.getStart(), text: inner === node ? '(' : ' ' };
    return [[opening, { start: inner.end, end: node.end, text: inner === node ? ')' : '' }]];
  });
}

function areParenthesesOptional(node: ts.Node, parent: ts.Node): boolean {
  if (ts.isBinaryExpression(node)) return ts.isReturnStatement(parent);
  if (ts.isConditionalExpression(node)) {
    return ts.isArrowFunction(parent) || (ts.isConditionalExpression(parent) && parent.condition.end < node.end);
  }
  const isFallback = ts.isBinaryExpression(parent) && parent.operatorToken.kind === ts.SyntaxKind.QuestionQuestionToken;
  return ts.isAsExpression(node) && (isFallback || ts.isVariableDeclaration(parent));
}
