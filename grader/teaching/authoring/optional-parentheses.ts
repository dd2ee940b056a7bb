import { ts } from 'ts-morph';

/** A range of characters in a source text; `end` is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

interface Splice extends Span {
  readonly text: string;
}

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
    yield pairs
      .flatMap((pair, i) => (subset & (1 << i) ? pair : []))
      .sort((a, b) => b.start - a.start || b.end - a.end)
      .reduce((result, { start, end, text }) => result.slice(0, start) + text + result.slice(end), code);
  }
}

/** Returns, for each optional pair, the two splices that remove it if it is there and add it otherwise. */
function findOptionalPairs(file: ts.SourceFile): readonly (readonly Splice[])[] {
  const pairs: Splice[][] = [];
  const visit = (node: ts.Node): void => {
    const inner = ts.isParenthesizedExpression(node) ? node.expression : node;
    if (areParenthesesOptional(inner, node.parent)) {
      pairs.push([
        { start: node.getStart(), end: inner.getStart(), text: inner === node ? '(' : ' ' },
        { start: inner.end, end: node.end, text: inner === node ? ')' : '' },
      ]);
    }
    node.forEachChild(visit);
  };
  file.forEachChild(visit);
  return pairs;
}

function areParenthesesOptional(node: ts.Node, parent: ts.Node): boolean {
  if (ts.isBinaryExpression(node)) return ts.isReturnStatement(parent);
  if (ts.isConditionalExpression(node)) {
    return ts.isArrowFunction(parent) || (ts.isConditionalExpression(parent) && parent.condition.end < node.end);
  }
  const isFallback = ts.isBinaryExpression(parent) && parent.operatorToken.kind === ts.SyntaxKind.QuestionQuestionToken;
  return ts.isAsExpression(node) && (isFallback || ts.isVariableDeclaration(parent));
}
