import { ts } from 'ts-morph';
import { unwrap, usesOf, type TypedFile } from '../value-sources.ts';
import { isOfKind, membersOf, objectListing, textOf, type LintWarning } from './warning.ts';

type Collection = 'array' | 'Map' | 'Set';

/** Finds arrays, Maps and Sets that are treated as plain objects. */
export function findMisusedCollections(file: TypedFile): readonly LintWarning[] {
  return file.nodes.flatMap((node) => checkForIn(node, file) ?? checkIn(node, file) ?? checkListing(node, file) ?? []);
}

function collectionOf(node: ts.Node, { checker }: TypedFile): Collection | undefined {
  const classify = (type: ts.Type): Collection | undefined => {
    if (checker.isArrayType(type) || checker.isTupleType(type)) return 'array';
    return /^(?:Readonly)?(Map|Set)$/.exec(type.getSymbol()?.name ?? '')?.[1] as Collection | undefined;
  };
  const kindOf = (one: ts.Node): Collection | undefined => {
    const [first, ...others] = membersOf(checker.getTypeAtLocation(one).getNonNullableType()).map(classify);
    return others.every((other) => other === first) ? first : undefined;
  };
  // A cast may reveal the type of an untyped value, or hide a known one.
  return kindOf(node) ?? kindOf(unwrap(node));
}

/** Whether a loop over an array takes the indices for its items. */
export function mistakesIndexForItem(
  { initializer, expression, statement }: ts.ForInStatement,
  file: TypedFile,
): boolean {
  const [variable] = ts.isVariableDeclarationList(initializer) ? initializer.declarations : [];
  if (!variable || collectionOf(expression, file) !== 'array') return false;
  const uses = usesOf(variable, file);
  const isUsedAsIndex = ({ parent }: ts.Node): boolean => {
    if (ts.isElementAccessExpression(parent)) return collectionOf(parent.expression, file) === 'array';
    if (ts.isCallExpression(parent)) return /^(Number|(Number\.)?parseInt)$/.test(textOf(parent.expression));
    return ts.isPrefixUnaryExpression(parent) && parent.operator === ts.SyntaxKind.PlusToken;
  };
  return uses.some(({ pos, end }) => statement.pos <= pos && end <= statement.end) && !uses.some(isUsedAsIndex);
}

function checkForIn(node: ts.Node, file: TypedFile): LintWarning | undefined {
  if (!ts.isForInStatement(node)) return undefined;
  const kind = collectionOf(node.expression, file);
  if (kind === undefined || (kind === 'array' && !mistakesIndexForItem(node, file))) return undefined;
  const name = textOf(unwrap(node.expression), `this ${kind}`);
  const does =
    kind === 'array'
      ? `gives the indices of ${name} as strings ("0", "1", …), not its items`
      : `finds nothing in a ${kind}, so this loop never runs`;
  const more = kind === 'Map' ? ', which gives [key, value] pairs' : '';
  return { node: node.expression, message: `\`for…in\` ${does}. Write \`of\` instead of \`in\`${more}.` };
}

function checkIn(node: ts.Node, file: TypedFile): LintWarning | undefined {
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.InKeyword) return undefined;
  const { left, right } = node;
  const kind = collectionOf(right, file);
  if (kind === undefined || isMemberName(left, right, file)) return undefined;
  if (kind === 'array' && mayBeIndex(left, right, file)) return undefined;
  const [does, method] =
    kind === 'array'
      ? ["an array's indices, not its items", 'includes']
      : [`properties, not a ${kind}'s contents`, 'has'];
  return { node, message: `\`in\` searches ${does}. Write \`${textOf(unwrap(right))}.${method}(${textOf(left)})\`.` };
}

/** A string is no index, and neither is a number if the array holds numbers and is never indexed. */
function mayBeIndex(key: ts.Node, array: ts.Node, { checker, nodes }: TypedFile): boolean {
  const keyType = checker.getTypeAtLocation(key);
  const itemType = checker.getTypeAtLocation(array).getNonNullableType().getNumberIndexType();
  const isIndexed = (by?: ts.Node): boolean =>
    nodes.some(
      (node) =>
        ts.isElementAccessExpression(node) &&
        lastNameOf(node.expression) === lastNameOf(array) &&
        (!by || node.argumentExpression.getText() === by.getText()),
    );
  if (isOfKind(keyType, ts.TypeFlags.StringLike)) return isIndexed(key);
  return !isOfKind(itemType, ts.TypeFlags.NumberLike) || isIndexed();
}

function lastNameOf(node: ts.Node): string | undefined {
  return unwrap(node).getText().split('.').at(-1);
}

function checkListing(node: ts.Node, file: TypedFile): LintWarning | undefined {
  const listing = objectListing(node);
  const kind = listing && collectionOf(listing.object, file);
  if (!listing || kind === undefined || kind === 'array') return undefined;
  const name = textOf(unwrap(listing.object), kind.toLowerCase());
  const items = kind === 'Set' ? name : `${name}.${listing.method}()`;
  const isCounted = ts.isPropertyAccessExpression(node.parent) && node.parent.name.text === 'length';
  const instead = isCounted ? `${name}.size` : `[...${items}]`;
  return { node, message: `\`Object.${listing.method}\` of a ${kind} is always empty. Write \`${instead}\`.` };
}

/** Whether a key names a member of the collection itself, such as `'size'` or `Symbol.iterator`. */
function isMemberName(key: ts.Node, collection: ts.Node, { checker }: TypedFile): boolean {
  const owner = checker.getTypeAtLocation(collection).getNonNullableType();
  return membersOf(checker.getTypeAtLocation(key)).every((type) =>
    type.isStringLiteral() ? owner.getProperty(type.value) : type.flags & ts.TypeFlags.ESSymbolLike,
  );
}

/** The methods that return a changed copy, and that can be mistaken for methods that change their receiver. */
const COPYING_METHODS = {
  array: /^(concat|slice|toReversed|toSorted|toSpliced|with)$/,
  Set: /^(difference|intersection|symmetricDifference|union)$/,
};

/** Finds statements such as `votes.union(more);`, which have no effect. */
export function findDiscardedCopies(file: TypedFile): readonly LintWarning[] {
  return file.nodes.filter(ts.isExpressionStatement).flatMap(({ expression }) => {
    const node = unwrap(expression);
    if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return [];
    const { expression: receiver, name } = node.expression;
    const kind = collectionOf(receiver, file);
    if (kind === undefined || kind === 'Map' || !COPYING_METHODS[kind].test(name.text)) return [];
    const original = textOf(unwrap(receiver), 'the original');
    return {
      node,
      message: `\`${name.text}\` returns a new ${kind} and leaves ${original} unchanged. Assign or return its result.`,
    };
  });
}
