import { ts } from 'ts-morph';
import type { Contract } from '../contract.ts';
import {
  functionAt,
  isAssignment,
  isIncrement,
  nodesIn,
  returnedBy,
  unwrap,
  usesOf,
  type LocalFunction,
  type TypedFile,
} from '../value-sources.ts';
import { isOfKind, isPredicate, membersOf, methodTaking, textOf, type LintWarning } from './warning.ts';

type ResultTypes = readonly (readonly ts.Type[])[];

const NO_VALUE = ts.TypeFlags.Void | ts.TypeFlags.Undefined | ts.TypeFlags.Never;
const ANY_VALUE = ts.TypeFlags.Any | ts.TypeFlags.Unknown | ts.TypeFlags.TypeParameter;
/** The functions of the language and of `ctx` that only compute a value. */
const PURE_CALLEE =
  /^Math\.|\.(lastIndex|termAt|compare|includes|has|get|at|slice|concat|to(Sorted|Reversed|Spliced)|union|intersection|difference|symmetricDifference|is(SubsetOf|SupersetOf|DisjointFrom))$|^(Object|Map)\.groupBy$/;

/** Finds the functions that compute their result but don't return it, or that end without one. */
export function findMissingReturns(file: TypedFile, contract: Contract): readonly LintWarning[] {
  return file.nodes.flatMap((node) => {
    const owner = ts.isFunctionLike(node) ? functionAt(node, file) : undefined;
    if (!owner || !ts.isBlock(owner.body) || owner.asteriskToken) return [];
    const promised = contract.functions.find((one) => one.node === owner)?.result;
    const types = resultTypesOf(owner, promised, file);
    const need = resultNeededOf(owner, types, promised !== undefined, file);
    if (need === 'never') return [];
    const name = nameOf(owner);
    const ends = owner.flags & ts.NodeFlags.HasImplicitReturn ? lastStatementsOf(owner.body, file) : [];
    const dropped = nodesIn(owner.body)
      .filter((one) => ts.findAncestor(one.parent, ts.isFunctionLike) === owner)
      .flatMap((one) => valueDroppedBy(one, ends.includes(one), file) ?? [])
      .filter((value) => mayBeResult(value, types, file))
      .map((value) => describeDropped(value, name));
    if (dropped.length > 0 || need !== 'always' || ends.length === 0) return dropped;
    return {
      node: owner.name ?? owner.getFirstToken() ?? owner,
      message: `${name} can reach its end without a \`return\`, and then gives undefined. Return a value on every path.`,
      effects: [owner.body.getLastToken() ?? owner.body],
    };
  });
}

function nameOf(owner: LocalFunction): string {
  const name = ts.getNameOfDeclaration(owner)?.getText();
  return name ?? (methodTaking(owner) === '' ? 'this function' : `the callback of ${methodTaking(owner)}`);
}

/** Returns the result types that a function's annotation and its contract declare, each as the members of its union. */
function resultTypesOf(owner: LocalFunction, promised: ts.Type | undefined, { checker }: TypedFile): ResultTypes {
  const declared = owner.type && checker.getTypeFromTypeNode(owner.type);
  return [declared, promised].flatMap((type) => (type ? [membersOf(checker.getAwaitedType(type) ?? type)] : []));
}

/** Says whether a function's callers need a result, judging by its types or else by its calls. */
function resultNeededOf(
  owner: LocalFunction,
  types: ResultTypes,
  isExport: boolean,
  file: TypedFile,
): 'always' | 'sometimes' | 'never' {
  const results = returnedBy(owner);
  if (types.some((members) => members.every(({ flags }) => flags & NO_VALUE))) return 'never';
  if (types.some((members) => members.every(({ flags }) => !(flags & (NO_VALUE | ANY_VALUE))))) {
    // A helper that only ever returns `true` works, because undefined is as falsy as `false`.
    const isFlag = !isExport && results.length > 0 && results.every(({ kind }) => kind === ts.SyntaxKind.TrueKeyword);
    return isFlag ? 'sometimes' : 'always';
  }
  if (types.length > 0) return 'sometimes';
  if (isPredicate(owner) || /^(sort|toSorted|reduce)$/.test(methodTaking(owner)))
    return results.length === 0 ? 'always' : 'sometimes';
  const calls = /^(map|flatMap)$/.test(methodTaking(owner))
    ? [owner.parent]
    : file.nodes.filter((node) => ts.isCallExpression(node) && functionAt(node.expression, file) === owner);
  return calls.some(isResultUsed) ? 'sometimes' : 'never';
}

function isResultUsed({ parent }: ts.Node): boolean {
  if (ts.isAwaitExpression(parent)) return isResultUsed(parent);
  return !ts.isExpressionStatement(parent) && !ts.isVoidExpression(parent);
}

/** Returns the statements after which control leaves `statement` by reaching its end. */
function lastStatementsOf(statement: ts.Statement, file: TypedFile): readonly ts.Node[] {
  const within = (...parts: readonly (ts.Statement | undefined)[]): readonly ts.Node[] =>
    parts.flatMap((part) => (part ? lastStatementsOf(part, file) : statement));
  if (ts.isBlock(statement)) return within(statement.statements.findLast((one) => !ts.isFunctionDeclaration(one)));
  if (ts.isIfStatement(statement)) return within(statement.thenStatement, statement.elseStatement);
  if (ts.isTryStatement(statement))
    return within(statement.tryBlock, statement.catchClause?.block ?? statement.tryBlock);
  // A switch may cover every case.
  if (ts.isReturnStatement(statement) || ts.isThrowStatement(statement) || ts.isSwitchStatement(statement)) return [];
  const throws =
    ts.isExpressionStatement(statement) &&
    file.checker.getTypeAtLocation(statement.expression).flags & ts.TypeFlags.Never;
  return throws ? [] : [statement];
}

/** Whether a value could be a result of one of these types. Objects are compared by their fields' names. */
function mayBeResult(value: ts.Node, types: ResultTypes, { checker }: TypedFile): boolean {
  const actual = checker.getTypeAtLocation(value).getNonNullableType();
  const fits = (type: ts.Type): boolean =>
    checker.isTypeAssignableTo(actual, checker.getBaseTypeOfLiteralType(type)) ||
    (isOfKind(type, ts.TypeFlags.Object) &&
      type.getProperties().every(({ name, flags }) => flags & ts.SymbolFlags.Optional || actual.getProperty(name)));
  return types.every((members) => members.some(fits));
}

/** Returns the expression that a statement computes in vain, or the variable that it declares in vain. */
function valueDroppedBy(statement: ts.Node, isLast: boolean, file: TypedFile): ts.Node | undefined {
  if (ts.isExpressionStatement(statement)) {
    const value = unwrap(statement.expression);
    const type = file.checker.getTypeAtLocation(value);
    // In the middle of a function, only a helper's object is likely to be meant as the result.
    const isBuilt =
      ts.isCallExpression(value) && functionAt(value.expression, file) && isOfKind(type, ts.TypeFlags.Object);
    return (isLast || isBuilt) && !isOfKind(type, NO_VALUE) && !hasEffect(value, file) ? value : undefined;
  }
  const variable = isLast && ts.isVariableStatement(statement) && statement.declarationList.declarations.at(-1);
  if (!variable || !variable.initializer || !ts.isIdentifier(variable.name)) return undefined;
  // A `using` variable is declared for its disposal.
  if (variable.parent.flags & ts.NodeFlags.Using) return undefined;
  const isPlain = ts.isObjectLiteralExpression(unwrap(variable.initializer)) || !hasEffect(variable.initializer, file);
  return isPlain && usesOf(variable, file).length === 0 ? variable.name : undefined;
}

function describeDropped(node: ts.Node, name: string): LintWarning {
  const text = textOf(node, 'a value');
  const message = ts.isVariableDeclaration(node.parent)
    ? `${name} ends without returning ${text}, so its result is undefined. Add \`return ${text};\`.`
    : `${name} computes ${text} here, but drops it. Write \`return\` before it.`;
  return { node, message };
}

/** Whether running the code may do more than compute a value. */
function hasEffect(code: ts.Node, file: TypedFile, seen = new Set<ts.Node>()): boolean {
  if (seen.has(code)) return false;
  seen.add(code);
  return nodesIn(code).some((node) => {
    if (ts.isCallExpression(node)) {
      const helper = functionAt(node.expression, file);
      return helper ? hasEffect(helper.body, file, seen) : !PURE_CALLEE.test(node.expression.getText());
    }
    return [
      isAssignment,
      isIncrement,
      ts.isDeleteExpression,
      ts.isAwaitExpression,
      ts.isThrowStatement,
      ts.isNewExpression,
    ].some((is) => is(node));
  });
}
