import { ts } from 'ts-morph';
import { membersOf } from './lint/warning.ts';
import type { TypedFile } from './value-sources.ts';

const PRIMITIVE = ts.TypeFlags.StringLike | ts.TypeFlags.NumberLike | ts.TypeFlags.BooleanLike;
const LACKS_PROPERTIES = new Set([2739, 2740, 2741]);

/**
 * Returns the message for TypeScript's error "Argument of type … is not assignable" if an array is passed instead of one
 * object or a Set, or an object instead of a primitive. Returns undefined for other mismatches, which are often harmless.
 */
export function describeWrongArgument(
  { start = 0, length = 0, messageText }: ts.Diagnostic,
  { nodes, checker }: TypedFile,
): string | undefined {
  const argument = nodes
    .filter(ts.isCallExpression)
    .flatMap((call) => call.arguments)
    .find((one) => one.getStart() === start && one.end === start + length);
  const expected = argument && checker.getContextualType(argument);
  if (!argument || !expected) return undefined;
  const given = checker.getTypeAtLocation(argument).getNonNullableType();
  const [message, reason] =
    typeof messageText === 'string' ? [messageText] : [messageText.messageText, messageText.next?.[0]];
  const element = checker.isArrayType(given) ? given.getNumberIndexType() : undefined;
  if (element && expected.getSymbol()?.name === 'ReadonlySetLike')
    return `${message} Convert the array with \`new Set(…)\`.`;
  if (element && LACKS_PROPERTIES.has(reason?.code ?? 0) && checker.isTypeAssignableTo(element, expected))
    return `${message} To pass each element, write \`...\` before the array.`;
  return isOnly(given, ts.TypeFlags.Object) && isOnly(expected.getNonNullableType(), PRIMITIVE) ? message : undefined;
}

function isOnly(type: ts.Type, flags: ts.TypeFlags): boolean {
  // Removing null and undefined from `unknown` gives `{}`, whose value may be a primitive.
  const isKnown = (one: ts.Type): boolean => (one.flags & ts.TypeFlags.Object) === 0 || one.getProperties().length > 0;
  return membersOf(type).every((one) => (one.flags & flags) !== 0 && isKnown(one));
}
