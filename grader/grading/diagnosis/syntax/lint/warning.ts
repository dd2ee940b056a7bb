import { ts } from 'ts-morph';

/** Code that does something else in JavaScript than it appears to. */
export interface LintWarning {
  /** The code to change. */
  readonly node: ts.Node;
  /** Set if the warning has hints of its own. */
  readonly kind?: 'missing-import';
  /** What the code does, and what to write instead. */
  readonly message: string;
  /** The code that goes wrong when it runs, if that isn't `node`. A function's closing brace stands for its end. */
  readonly effects?: readonly ts.Node[];
}

const QUOTE_LENGTH_MAX = 40;
/** The array methods that need their callback's result. */
const PREDICATE_METHODS = /^(filter|find|findLast|findIndex|findLastIndex|some|every)$/;

/** Returns a node's text for a message, or `fallback` if it is too long. */
export function textOf(node: ts.Node, fallback = '…'): string {
  const text = node.getText();
  return text.length > QUOTE_LENGTH_MAX || text.includes('\n') ? fallback : text;
}

/** Returns the members of a union, or the type itself. */
export function membersOf(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

/** Whether every value of the type, other than null and undefined, has one of the flags. */
export function isOfKind(type: ts.Type | undefined, flags: ts.TypeFlags): boolean {
  return type !== undefined && membersOf(type.getNonNullableType()).every((member) => member.flags & flags);
}

/** Returns the name of the method to which a node is passed as the first argument. */
export function methodTaking(node: ts.Node): string {
  const call = node.parent;
  return ts.isCallExpression(call) && call.arguments[0] === node && ts.isPropertyAccessExpression(call.expression)
    ? call.expression.name.text
    : '';
}

export function isPredicate(callback: ts.Node): boolean {
  return PREDICATE_METHODS.test(methodTaking(callback));
}

/** Returns the method and the argument of a call of `Object.keys`, `Object.values` or `Object.entries`. */
export function objectListing(node: ts.Node): { readonly method: string; readonly object: ts.Expression } | undefined {
  if (!ts.isCallExpression(node) || !node.arguments[0]) return undefined;
  const [, method] = /^Object\.(keys|values|entries)$/.exec(textOf(node.expression)) ?? [];
  return method === undefined ? undefined : { method, object: node.arguments[0] };
}
