import type { AnyNode, Identifier, Program } from 'acorn';

/** An object that a module creates when it loads, and that code could change. */
export interface SharedObject {
  readonly kind: 'function' | 'record' | 'built-in';
  /** The shared objects among its properties or elements. */
  readonly contents: Value;
}

/** The shared objects that an expression may yield. Empty for a primitive or deeply frozen value. */
export type Value = readonly SharedObject[];

export interface ModuleConstants {
  readonly values: ReadonlyMap<string, Value>;
  /** The identifiers that declare a constant, or that put one into another, where `values` accounts for it. */
  readonly definitions: ReadonlySet<AnyNode>;
}

const FUNCTION: Value = [{ kind: 'function', contents: [] }];

/** Lists the top-level values of a compiled module. Returns undefined unless all are functions or literal data. */
export function readConstants(program: Program): ModuleConstants | undefined {
  const values = new Map<string, Value>();
  const definitions = new Set<AnyNode>();
  const define = (id: Identifier, value: Value): void => {
    values.set(id.name, [...new Set([...(values.get(id.name) ?? []), ...value])]);
    definitions.add(id);
  };

  const containerOf = (kind: SharedObject['kind'], parts: readonly (AnyNode | null)[]): Value | undefined => {
    const contents = parts.map(valueOf);
    // An empty container exists only to be filled.
    if (parts.length === 0 || !contents.every((one) => one !== undefined)) return undefined;
    return [{ kind, contents: contents.flat() }];
  };

  const valueOf = (node: AnyNode | null | undefined): Value | undefined => {
    switch (node?.type) {
      case 'Literal':
        return node.regex ? undefined : [];
      case 'TemplateLiteral':
      case 'UnaryExpression':
      case 'BinaryExpression':
        return [];
      case 'Identifier':
        definitions.add(node);
        // The sandbox freezes the globals and the harness.
        return values.get(node.name) ?? [];
      case 'MemberExpression':
        return valueOf(node.object)?.length === 0 ? [] : undefined;
      case 'FunctionExpression':
      case 'ArrowFunctionExpression':
        if (node.id) define(node.id, FUNCTION);
        return FUNCTION;
      case 'ObjectExpression':
        return containerOf('record', node.properties);
      case 'Property':
        return node.kind === 'init' && nameOf(node.key) !== '__proto__' ? valueOf(node.value) : undefined;
      case 'ArrayExpression':
        return containerOf('built-in', node.elements);
      case 'NewExpression':
        return isGlobal(node.callee, /^Set$/) && node.arguments[0]?.type === 'ArrayExpression'
          ? valueOf(node.arguments[0])
          : undefined;
      case 'CallExpression':
        if (isGlobal(node.callee, /^Math\.\w+$/)) return [];
        return isGlobal(node.callee, /^Object\.freeze$/) ? frozenValueOf(node.arguments[0]) : undefined;
      default:
        return undefined;
    }
  };

  const isGlobal = (node: AnyNode, pattern: RegExp): boolean =>
    pattern.test(nameOf(node)) && !values.has(nameOf(node).replace(/\..*/, ''));

  /** Freezing protects neither nested objects nor the elements of a Set. */
  const frozenValueOf = (node: AnyNode | undefined): Value | undefined => {
    const value = valueOf(node);
    const isLiteral = node?.type === 'ObjectExpression' || node?.type === 'ArrayExpression';
    return isLiteral && value && contentsOf(value).length === 0 ? [] : value;
  };

  const declare = (target: AnyNode, value: Value | undefined): boolean => {
    if (target.type === 'ObjectPattern' && value?.length === 0)
      return target.properties.every((one) => one.type === 'Property' && declare(one.value, value));
    if (target.type !== 'Identifier' || !value) return false;
    define(target, value);
    return true;
  };

  for (const statement of program.body) if (statement.type === 'FunctionDeclaration') define(statement.id, FUNCTION);
  const isUnderstood = program.body.every((statement) => {
    if (statement.type === 'VariableDeclaration')
      return statement.declarations.every(({ id, init }) => declare(id, valueOf(init)));
    if (statement.type === 'ExpressionStatement') return valueOf(statement.expression) !== undefined;
    if (statement.type === 'ExportNamedDeclaration') return !statement.declaration;
    return statement.type === 'FunctionDeclaration' || statement.type === 'ImportDeclaration';
  });
  return isUnderstood ? { values, definitions } : undefined;
}

export function contentsOf(value: Value): Value {
  return [...new Set(value.flatMap(({ contents }) => contents))];
}

/** Returns a name such as `Set` or `Object.keys`. Other kinds of expression contribute no text. */
export function nameOf(node: AnyNode): string {
  if (node.type === 'MemberExpression' && !node.computed) return `${nameOf(node.object)}.${nameOf(node.property)}`;
  return node.type === 'Identifier' ? node.name : '';
}
