import { ts } from 'ts-morph';
import { nearest } from '../../../base/text/typos.ts';
import type { Contract } from './contract.ts';
import {
  fieldsOf,
  functionAt,
  isAccess,
  isAssignment,
  returnedBy,
  sourcesOf,
  startsAt,
  unwrap,
  usesOf,
  type TypedFile,
  type Variable,
} from './value-sources.ts';
import { membersOf } from './lint/warning.ts';

/** An object literal that lacks required fields. */
export interface MissingFields {
  readonly node: ts.ObjectLiteralExpression;
  readonly fields: readonly string[];
  readonly message: string;
}

/** A type that a value may have, and what the learner calls such a value. */
interface Shape {
  readonly type: ts.Type;
  readonly name: string;
  /** Set if the signature accepts any object, so the value's own fields must show that this shape is meant. */
  readonly isGuessed?: boolean;
}

type Expectation = readonly [value: ts.Node, shapes: readonly Shape[]];

/** The methods of `ctx` that accept any message or reply, with the position of that argument. */
const MESSAGE_POSITIONS = new Map([
  ['send', 1],
  ['rpc', 1],
  ['broadcast', 0],
  ['sign', 0],
  ['reply', 0],
]);

const UNKNOWN_FIELDS = ts.TypeFlags.Any | ts.TypeFlags.Unknown | ts.TypeFlags.NonPrimitive | ts.TypeFlags.TypeParameter;
const OBJECT_TYPES = ts.TypeFlags.Object | ts.TypeFlags.Intersection | ts.TypeFlags.NonPrimitive;

/**
 * Finds the object literals that lack a required field. TypeScript misses those that are cast, returned without an
 * annotation or passed to `ctx.send`, and those in which another field has the wrong type.
 */
export function findMissingFields(
  file: TypedFile,
  contract: Contract,
  diagnostics: readonly ts.Diagnostic[],
): readonly MissingFields[] {
  const { checker, nodes } = file;
  const found = new Map<ts.Node, MissingFields>();
  const check = ([value, shapes]: Expectation, seen: Set<ts.Node>): void => {
    for (const node of sourcesOf(value, file, (variable) => keepsFields(variable, file))) {
      if (seen.has(node)) continue;
      seen.add(node);
      const missing = ts.isObjectLiteralExpression(node) && missingFieldsOf(node, shapes, checker);
      if (missing && !found.has(node)) found.set(node, missing);
      for (const part of partsOf(node, shapes, file)) check(part, seen);
    }
  };
  const expectations = [
    ...contract.functions.flatMap(({ node, result }) =>
      returnedBy(node).map((value): Expectation => [value, shapesOf(result, 'result', checker)]),
    ),
    ...nodes.filter(ts.isCallExpression).flatMap((call) => argumentsForContext(call, file, contract)),
    ...nodes
      .filter(isTypedByPosition)
      .filter((node) => isInRejectedStatement(node, diagnostics))
      .map((node) => expectationAt(node, checker)),
  ];
  for (const expectation of expectations) check(expectation, new Set());
  return [...found.values()];
}

/** Whether the node is an object literal that must be complete: it isn't spread, cast or used as a default. */
function isTypedByPosition(node: ts.Node): node is ts.ObjectLiteralExpression {
  if (!ts.isObjectLiteralExpression(node)) return false;
  return !ts.findAncestor(node, (outer) => {
    if (ts.isStatement(outer)) return 'quit';
    const isPattern = isAssignment(outer.parent) && outer.parent.left === outer;
    const isDefault = ts.isBinaryExpression(outer) && !isAssignment(outer);
    return isPattern || isDefault || ts.isSpreadAssignment(outer) || ts.isAssertionExpression(outer);
  });
}

/** Where TypeScript accepts the code, a literal's contextual type may be only a hint for inference. */
function isInRejectedStatement(node: ts.Node, diagnostics: readonly ts.Diagnostic[]): boolean {
  const { pos, end } = ts.findAncestor(node, ts.isStatement) ?? node;
  return diagnostics.some(({ start = -1 }) => pos <= start && start < end);
}

function expectationAt(node: ts.Expression, checker: ts.TypeChecker): Expectation {
  const type = checker.getContextualType(node);
  return [node, type ? shapesOf(type, 'object', checker) : []];
}

function argumentsForContext(call: ts.CallExpression, file: TypedFile, { types }: Contract): readonly Expectation[] {
  const { checker } = file;
  const callee = unwrap(call.expression);
  if (!ts.isPropertyAccessExpression(callee) || !startsAt('ctx', callee, file)) return [];
  const method = callee.name.text;
  return call.arguments.map((argument, position) => {
    if (MESSAGE_POSITIONS.get(method) !== position) return expectationAt(argument, checker);
    const shapes = [...types].flatMap(([name, type]) =>
      shapesOf(type, name, checker).filter(
        (shape) => isTagged(shape.type, checker) || (method === 'reply' && /(?:Reply|Result)$/.test(name)),
      ),
    );
    return [argument, shapes.map((shape) => ({ ...shape, isGuessed: true }))];
  });
}

/** Returns the values from which `node` is built, with the shapes that they must have. */
function partsOf(node: ts.Node, shapes: readonly Shape[], file: TypedFile): readonly Expectation[] {
  const { checker } = file;
  const itemShapes = (): readonly Shape[] =>
    shapes.flatMap(({ type }) => {
      const item = checker.isArrayType(type) && type.getNumberIndexType();
      return item ? shapesOf(item, 'object', checker) : [];
    });
  const resultsOf = (callee: ts.Node | undefined, expected: readonly Shape[]): readonly Expectation[] => {
    const helper = callee && functionAt(callee, file);
    return helper ? returnedBy(helper).map((value) => [value, expected]) : [];
  };
  if (shapes.length === 0) return [];
  if (ts.isAwaitExpression(node)) return [[node.expression, shapes]];
  if (ts.isArrayLiteralExpression(node)) return node.elements.map((item) => [item, itemShapes()]);
  if (ts.isCallExpression(node)) {
    const isMap = ts.isPropertyAccessExpression(node.expression) && node.expression.name.text === 'map';
    return isMap ? resultsOf(node.arguments[0], itemShapes()) : resultsOf(node.expression, shapes);
  }
  if (!ts.isObjectLiteralExpression(node)) return [];
  const [shape, ...others] = possibleShapes(node, shapes, checker);
  if (!shape || others.length > 0) return [];
  return [...fieldsOf(node)].flatMap(([name, value]): Expectation[] => {
    const property = shape.type.getProperty(name);
    return property ? [[value, shapesOf(checker.getTypeOfSymbol(property), name, checker)]] : [];
  });
}

/** Splits a type into its alternatives that can be objects. Those without a name get the union's, or `fallback`. */
function shapesOf(declared: ts.Type, fallback: string, checker: ts.TypeChecker): readonly Shape[] {
  const nameOf = (type: ts.Type): string | undefined =>
    /^(?:Signed<\w+>|[A-Z]\w*)$/.exec(checker.typeToString(type))?.[0];
  const awaited = (checker.getAwaitedType(declared) ?? declared).getNonNullableType();
  const unionName = [declared, awaited].map(nameOf).find((name) => name !== undefined);
  return membersOf(awaited)
    .filter(({ flags }) => flags & OBJECT_TYPES)
    .map((type) => ({ type, name: nameOf(type) ?? unionName ?? fallback }));
}

/** Whether the type allows only particular strings or booleans. */
function isConstant(type: ts.Type): boolean {
  return membersOf(type).every(({ flags }) => flags & (ts.TypeFlags.StringLiteral | ts.TypeFlags.BooleanLiteral));
}

function isTagged(type: ts.Type, checker: ts.TypeChecker): boolean {
  const tag = type.getProperty('type');
  return tag !== undefined && isConstant(checker.getTypeOfSymbol(tag));
}

/** Returns the shapes that agree with the literal's constant fields, such as `type: 'nack'` or `ok: false`. */
function possibleShapes(
  literal: ts.ObjectLiteralExpression,
  shapes: readonly Shape[],
  checker: ts.TypeChecker,
): readonly Shape[] {
  const values = new Map([...fieldsOf(literal)].map(([name, node]) => [name, checker.getTypeAtLocation(unwrap(node))]));
  const tag = values.get('type');
  const hasUntaggedShape = shapes.some(({ type }) => !isTagged(type, checker));
  const agrees = ({ type }: Shape): boolean =>
    [...values].every(([name, value]) => {
      const property = type.getProperty(name);
      if (!property || !isConstant(value)) return true;
      return membersOf(value).some((one) => checker.isTypeAssignableTo(one, checker.getTypeOfSymbol(property)));
    });
  const isPlausible = ({ type }: Shape): boolean =>
    tag
      ? isConstant(tag) && isTagged(type, checker)
      : !(hasUntaggedShape && isTagged(type, checker)) && [...values.keys()].some((name) => type.getProperty(name));
  return shapes
    .filter(({ type }, i) => shapes.findIndex((one) => one.type === type) === i)
    .filter(
      (shape) => !checker.isArrayLikeType(shape.type) && agrees(shape) && (!shape.isGuessed || isPlausible(shape)),
    );
}

/** Returns undefined if the literal has one of the shapes, or if it isn't clear which one the learner meant. */
function missingFieldsOf(
  node: ts.ObjectLiteralExpression,
  shapes: readonly Shape[],
  checker: ts.TypeChecker,
): MissingFields | undefined {
  const present = presentFields(node, checker);
  if (!present) return undefined;
  const matches = possibleShapes(node, shapes, checker).map(({ type, name }) => ({
    name,
    extra: present.filter((field) => !type.getProperty(field)),
    fields: type
      .getProperties()
      .filter((property) => !(property.flags & ts.SymbolFlags.Optional) && !present.includes(property.name))
      .filter((property) => !property.declarations?.some((one) => isStandard(one.getSourceFile())))
      .map((property) => property.name),
  }));
  const fewestExtra = Math.min(...matches.map(({ extra }) => extra.length));
  const [best, ...tied] = matches.filter(({ extra }) => extra.length === fewestExtra);
  if (!best || matches.some(({ fields }) => fields.length === 0)) return undefined;
  if (tied.some(({ fields }) => fields.join() !== best.fields.join())) return undefined;
  const name = tied.every((one) => one.name === best.name) ? best.name : 'object';
  return { node, fields: best.fields, message: describe(name, best.fields, best.extra) };
}

function isStandard({ fileName }: ts.SourceFile): boolean {
  return /\/lib\.[\w.]+\.d\.ts$/.test(fileName);
}

/** Returns undefined if a spread or a computed name may add fields that the types don't show. */
function presentFields(node: ts.ObjectLiteralExpression, checker: ts.TypeChecker): readonly string[] | undefined {
  const fields: string[] = [];
  for (const property of node.properties) {
    if (!ts.isSpreadAssignment(property)) {
      if (ts.isComputedPropertyName(property.name)) return undefined;
      fields.push(property.name.text);
      continue;
    }
    const spread = membersOf(checker.getTypeAtLocation(property.expression));
    const isOpen = (type: ts.Type): boolean =>
      (type.flags & UNKNOWN_FIELDS) !== 0 || type.getStringIndexType() !== undefined;
    if (spread.some(isOpen)) return undefined;
    fields.push(...spread.flatMap((type) => type.getProperties().map(({ name }) => name)));
  }
  return fields;
}

function describe(name: string, missing: readonly string[], extra: readonly string[]): string {
  const misspellings = missing.flatMap((field) => {
    const written = nearest(field, extra);
    return written === null ? [] : ` Is ${written} misspelt?`;
  });
  return `your ${name} has no ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(missing)}.${misspellings.join('')}`;
}

/** Whether the variable's value has exactly the fields with which it was created, wherever the code uses it. */
function keepsFields(variable: Variable, file: TypedFile): boolean {
  if (isChanged(variable, file, [])) return false;
  // The code may look at a field to choose among several objects, as in `if (!result.ok) return result`.
  const isInspected = usesOf(variable, file).some(({ parent }) => isAccess(parent) || ts.isBinaryExpression(parent));
  const { initializer } = variable;
  return !isInspected || (!!initializer && ts.isObjectLiteralExpression(unwrap(initializer)));
}

function isChanged(variable: Variable, file: TypedFile, callers: readonly Variable[]): boolean {
  if (callers.includes(variable)) return false;
  return usesOf(variable, file).some((use) => {
    const target = ts.findAncestor(use, (node) => !isAccess(node.parent) || node.parent.expression !== node) ?? use;
    const { parent } = target;
    if (isAssignment(parent)) return parent.left === target;
    if (!ts.isCallExpression(parent)) return false;
    const position = parent.arguments.indexOf(target as ts.Expression);
    if (parent.expression.getText() === 'Object.assign') return position === 0;
    const parameter = functionAt(parent.expression, file)?.parameters[position];
    return parameter !== undefined && isChanged(parameter, file, [...callers, variable]);
  });
}
