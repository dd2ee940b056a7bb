import { ts } from 'ts-morph';
import { declarationOf, unwrap, type TypedFile } from '../value-sources.ts';
import { isOfKind, isPredicate, membersOf, textOf, type LintWarning } from './warning.ts';

const LOGICAL_OPERATORS = new Set([ts.SyntaxKind.AmpersandAmpersandToken, ts.SyntaxKind.BarBarToken]);
const WORTH_TESTING =
  ts.TypeFlags.Null | ts.TypeFlags.Undefined | ts.TypeFlags.BooleanLike | ts.TypeFlags.Any | ts.TypeFlags.Unknown;

/** Finds `=` in place of `===`. */
export function findAssignmentsInConditions(file: TypedFile): readonly LintWarning[] {
  return file.nodes.flatMap((node) => {
    if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.EqualsToken) return [];
    if (!isCondition(node, node, file) || mayBeIntended(node, file)) return [];
    const target = textOf(node.left, 'its left side');
    return { node, message: `\`=\` in this condition assigns to ${target} instead of comparing it. Write \`===\`.` };
  });
}

function isCondition(node: ts.Node, assignment: ts.BinaryExpression, file: TypedFile): boolean {
  const { parent } = node;
  if (ts.isIfStatement(parent) || ts.isWhileStatement(parent) || ts.isDoStatement(parent)) return true;
  if (ts.isForStatement(parent) || ts.isConditionalExpression(parent)) return parent.condition === node;
  if (ts.isPrefixUnaryExpression(parent)) return parent.operator === ts.SyntaxKind.ExclamationToken;
  if (ts.isParenthesizedExpression(parent) || isLogical(parent)) return isCondition(parent, assignment, file);
  if (!ts.isReturnStatement(parent) && !ts.isArrowFunction(parent)) return false;
  const owner = ts.findAncestor(parent, ts.isFunctionLike);
  if (!owner) return false;
  const isBoolean = (one: ts.Node): boolean => isOfKind(file.checker.getTypeAtLocation(one), ts.TypeFlags.BooleanLike);
  return isPredicate(owner) || (owner.type?.kind === ts.SyntaxKind.BooleanKeyword && !isBoolean(assignment.left));
}

/** Recognizes code that stores a value and tests it at once, such as `while ((next = queue.shift()))`. */
function mayBeIntended({ left, right, parent }: ts.BinaryExpression, file: TypedFile): boolean {
  let value = unwrap(right);
  // `a = 1 && b` assigns `1 && b`, but was meant to compare `a` with 1.
  while (isLogical(value)) value = unwrap(value.left);
  const isParenthesized = ts.isParenthesizedExpression(parent);
  // The flag in `isReady() && (hasChanged = true)` is set on purpose.
  const setsFlag = isParenthesized && isLogical(parent.parent) && /^(true|false)$/.test(value.getText());
  if (ts.isLiteralExpression(value) || /^(true|false|null|undefined)$/.test(value.getText())) return setsFlag;
  const isWorthTesting =
    ts.isElementAccessExpression(value) ||
    membersOf(file.checker.getTypeAtLocation(value)).some(({ flags }) => flags & WORTH_TESTING);
  const variable = declarationOf(left, file);
  if (!variable || !ts.isVariableDeclaration(variable)) return isParenthesized && isWorthTesting;
  if (ts.getCombinedNodeFlags(variable) & ts.NodeFlags.Const) return false;
  return isParenthesized || isWorthTesting || !variable.initializer;
}

function isLogical(node: ts.Node): node is ts.BinaryExpression {
  return ts.isBinaryExpression(node) && LOGICAL_OPERATORS.has(node.operatorToken.kind);
}
