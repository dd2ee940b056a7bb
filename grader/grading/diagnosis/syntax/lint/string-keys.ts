import { ts } from 'ts-morph';
import { definitionOf, functionAt, lineOf, usesOf, type TypedFile, type Variable } from '../value-sources.ts';
import { mistakesIndexForItem } from './collections.ts';
import { isOfKind, objectListing, textOf, type LintWarning } from './warning.ts';

type Key = Variable | ts.BindingElement;

/** The methods of arrays and iterators whose result has items of the same kind. */
const KEEPS_ITEMS = /^(filter|slice|sort|toSorted|reverse|toReversed|values|take|drop|toArray)$/;
/** The array methods that pass each item as their callback's first argument. */
const VISITS_ITEMS = /^(forEach|map|flatMap|filter|find|findLast|some|every)$/;
/** The built-in functions that convert a string argument to a number themselves. */
const CONVERTS_ARGUMENT = /^Math\.|^isNaN$|\.(at|slice|splice)$/;

/** Finds the keys of objects, which are always strings, that are used as numbers. */
export function findStringKeys(file: TypedFile): readonly LintWarning[] {
  return file.nodes.flatMap((node) => {
    const { key, origin } = keyDeclaredBy(node, file) ?? {};
    if (!key || !ts.isIdentifier(key.name)) return [];
    const effects = usesOfValue(key, file).filter((use) => needsNumber(use, file));
    if (!effects[0]) return [];
    const name = key.name.text;
    const user = lineOf(effects[0]) === lineOf(key) ? 'this line' : `line ${lineOf(effects[0])}`;
    const message = `\`${origin}\` gives ${name} as a string, such as "1", but ${user} needs the number 1. Convert it with \`Number(${name})\`.`;
    return { node: key.name, message, effects };
  });
}

/** Returns the variable that a loop or a callback binds to each key of an object. */
function keyDeclaredBy(node: ts.Node, file: TypedFile): { readonly key?: Key; readonly origin: string } | undefined {
  let [list, item]: [ts.Node?, (Variable | undefined)?] = [];
  if ((ts.isForInStatement(node) || ts.isForOfStatement(node)) && ts.isVariableDeclarationList(node.initializer)) {
    [list, item] = [node.expression, node.initializer.declarations[0]];
    if (ts.isForInStatement(node))
      return item && !mistakesIndexForItem(node, file) ? { key: item, origin: 'for…in' } : undefined;
  } else if (ts.isCallExpression(node) && node.arguments[0]) {
    [list, item] = [receiverOf(node, VISITS_ITEMS), functionAt(node.arguments[0], file)?.parameters[0]];
  }
  const method = list && listingMethodOf(list, file);
  if (!item || method === undefined || method === 'values') return undefined;
  const origin = `Object.${method}`;
  if (method === 'keys') return { key: item, origin };
  const [first] = ts.isArrayBindingPattern(item.name) ? item.name.elements : [];
  return first && ts.isBindingElement(first) ? { key: first, origin } : undefined;
}

function listingMethodOf(list: ts.Node, file: TypedFile): string | undefined {
  const seen = new Set<ts.Node>();
  for (let node: ts.Node | undefined = list; node && !seen.has(node); node = receiverOf(node, KEEPS_ITEMS)) {
    seen.add(node);
    node = definitionOf(node, file);
    const listing = objectListing(node);
    if (listing) return listing.method;
  }
  return undefined;
}

function receiverOf(call: ts.Node, methods: RegExp): ts.Node | undefined {
  if (!ts.isCallExpression(call) || !ts.isPropertyAccessExpression(call.expression)) return undefined;
  return methods.test(call.expression.name.text) ? call.expression.expression : undefined;
}

/** Returns a key's uses, following it into variables and the file's own functions, where a string may do no harm. */
function usesOfValue(key: Key, file: TypedFile): readonly ts.Node[] {
  const holders = new Set([key]);
  const uses: ts.Node[] = [];
  for (const holder of holders) {
    const found = usesOf(holder, file);
    // The code may convert the key in place.
    if (found.some((use) => ts.isBinaryExpression(use.parent) && use.parent.left === use && isStore(use.parent)))
      continue;
    for (const use of found) {
      const next = holderOf(use, file);
      if (next) holders.add(next);
      else uses.push(use);
    }
  }
  return uses;
}

function isStore({ operatorToken }: ts.BinaryExpression): boolean {
  return operatorToken.kind === ts.SyntaxKind.EqualsToken;
}

function holderOf(use: ts.Node, file: TypedFile): Variable | undefined {
  const { parent } = use;
  if (ts.isVariableDeclaration(parent)) return parent;
  if (!ts.isCallExpression(parent)) return undefined;
  return functionAt(parent.expression, file)?.parameters[parent.arguments.indexOf(use as ts.Expression)];
}

/** Whether a string behaves differently from a number here. It doesn't as an index, or in `-`, `*`, `<` and `==`. */
function needsNumber(use: ts.Node, { checker }: TypedFile): boolean {
  const { parent } = use;
  const isNumber = (type: ts.Type | undefined): boolean => isOfKind(type, ts.TypeFlags.NumberLike);
  if (ts.isElementAccessExpression(parent)) return false;
  if (ts.isCallExpression(parent) && CONVERTS_ARGUMENT.test(textOf(parent.expression, 'Math.'))) return false;
  if (!ts.isBinaryExpression(parent) || isStore(parent))
    return isNumber(checker.getContextualType(use as ts.Expression));
  const other = parent.left === use ? parent.right : parent.left;
  if (!/^(\+=?|[=!]==)$/.test(parent.operatorToken.getText())) return false;
  // `key + 1 + ':'` builds a text on purpose.
  const buildsText = ts.isBinaryExpression(parent.parent) && ts.isStringLiteralLike(parent.parent.right);
  return !buildsText && isNumber(checker.getTypeAtLocation(other));
}
