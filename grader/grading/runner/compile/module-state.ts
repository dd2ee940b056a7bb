import type { AnyNode, CallExpression, MemberExpression, Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { groupBy } from '../../../base/group-by.ts';
import { contentsOf, nameOf, readConstants, type ModuleConstants, type Value } from './module-constants.ts';

/** These reach an object without naming it. */
const INDIRECT_NAMES = ['globalThis', 'eval', 'Function'];
const INDIRECT_TYPES: ReadonlySet<AnyNode['type']> = new Set(['ThisExpression', 'Super']);

/** Built-in methods that change nothing, and return a primitive. */
const QUERY_METHOD = /^(?:has|includes|indexOf|lastIndexOf|join)$/;
/** Built-in methods that pass each element to a callback, and return only what that returns, or a primitive. */
const VISITING_METHOD = /^(?:some|every|map|flatMap|forEach|findIndex|findLastIndex)$/;
/** Other built-in methods that only call their first argument. */
const CALLBACK_METHOD = /^(?:filter|find|findLast|reduce|sort|toSorted|then|catch)$/;

/** A value that passes through more names than this is not followed. */
const ALIASES_MAX = 2;

/**
 * Whether a compiled module has only functions and constants, so that concurrent runs in the sandbox can share it. Every
 * use of a top-level object must be one that is known to leave it unchanged. Any other, such as passing it to a function
 * or returning it, counts as state, which costs only speed.
 */
export function isStateless(program: Program | null): boolean {
  return analyse(program, hasOnlyReads) ?? false;
}

/**
 * Returns the names of a compiled module's constants, if it can keep state only in their contents or in globals. Unlike
 * `isStateless`, this leaves it to a check at run time whether it does.
 */
export function namesOfConstants(program: Program): readonly string[] | undefined {
  return analyse(program, ({ values, definitions }, uses) => {
    const isAssigned = (name: string): boolean =>
      uses.of(name).some((use) => !definitions.has(use) && !uses.isReadOnly(use, [], 0));
    if ([...values.keys()].some(isAssigned)) return undefined;
    return program.body
      .flatMap((node): readonly AnyNode[] => (node.type === 'VariableDeclaration' ? node.declarations : [node]))
      .flatMap((node) => ('id' in node && node.id?.type === 'Identifier' ? [node.id.name] : []));
  });
}

/** Whether the code names something that leads to the global object. A mention in a string counts too. */
export function mayReachGlobals(code: string): boolean {
  return new RegExp(`\\b(?:${INDIRECT_NAMES.join('|')})\\b`).test(code);
}

/** Returns undefined unless the module's top level has only functions and literal data. */
function analyse<T>(program: Program | null, decide: (constants: ModuleConstants, uses: Uses) => T): T | undefined {
  try {
    const constants = program && readConstants(program);
    return constants ? decide(constants, new Uses(program)) : undefined;
  } catch (error) {
    // The parser reads a chain such as `a.b.c` in a loop, so the tree may be too deep to walk.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

function hasOnlyReads(constants: ModuleConstants, uses: Uses): boolean {
  return (
    !uses.hasIndirectAccess() &&
    [...constants.values].every(([name, value]) =>
      uses.of(name).every((use) => constants.definitions.has(use) || uses.isReadOnly(use, value, 0)),
    )
  );
}

/** Follows values by name, regardless of scope, so it may find too many uses, but never too few. */
class Uses {
  readonly #parents = new Map<AnyNode, AnyNode | undefined>();
  readonly #byName: ReadonlyMap<string, readonly AnyNode[]>;
  /** A method with one of these names may be the module's own. */
  readonly #ownKeys = new Set<string>();

  constructor(program: Program) {
    fullAncestor(program, (node, _state, ancestors) => {
      this.#parents.set(node, ancestors.at(-2));
      if ('key' in node) this.#ownKeys.add(nameOf(node.key));
    });
    this.#byName = groupBy([...this.#parents.keys()], (node) => (node.type === 'Identifier' ? [node.name] : []));
  }

  of(name: string): readonly AnyNode[] {
    return this.#byName.get(name) ?? [];
  }

  hasIndirectAccess(): boolean {
    return (
      INDIRECT_NAMES.some((name) => this.#byName.has(name)) ||
      [...this.#parents.keys()].some(({ type }) => INDIRECT_TYPES.has(type))
    );
  }

  /** Whether `node` is not assigned to, and its value is neither changed nor passed to code that might change it. */
  isReadOnly(node: AnyNode, value: Value, aliases: number): boolean {
    const parent = this.#parents.get(node);
    if (!parent || isWrittenBy(parent, node)) return false;
    if (parent.type === 'ChainExpression') return this.isReadOnly(parent, value, aliases);
    if (value.length === 0) return true;
    switch (parent.type) {
      case 'UnaryExpression':
      case 'IfStatement':
        return true;
      case 'BinaryExpression':
        return parent.operator !== 'instanceof';
      case 'MemberExpression':
        return parent.object === node && this.#isMemberReadOnly(parent, value, aliases);
      case 'CallExpression':
        return parent.callee === node || (parent.arguments[0] === node && this.#onlyReadsArgument(parent, value));
      case 'ConditionalExpression':
      case 'LogicalExpression':
        return this.isReadOnly(parent, value, aliases);
      case 'ArrayExpression':
        return this.isReadOnly(parent, [{ kind: 'built-in', contents: value }], aliases);
      case 'SpreadElement':
        return contentsOf(value).length === 0;
      case 'VariableDeclarator':
        return this.#isAliasReadOnly(parent.id, value, aliases);
      case 'ForOfStatement':
        return (
          parent.left.type === 'VariableDeclaration' &&
          parent.left.declarations.every(({ id }) => this.#isAliasReadOnly(id, contentsOf(value), aliases))
        );
      default:
        return false;
    }
  }

  #isMemberReadOnly(member: MemberExpression, owner: Value, aliases: number): boolean {
    const name = propertyOf(member);
    // `valueOf` returns its object, and a function's `prototype` is an object of its own.
    if (name in Object.prototype || owner.some(({ kind }) => kind === 'function')) return false;
    const call = this.#parents.get(member);
    if (call?.type !== 'CallExpression' || call.callee !== member)
      return this.isReadOnly(member, contentsOf(owner), aliases);
    // Without `this`, a method can't reach its record.
    if (owner.every(({ kind }) => kind === 'record') || QUERY_METHOD.test(name)) return true;
    const [callback] = call.arguments;
    // A third parameter would receive the collection itself.
    return (
      VISITING_METHOD.test(name) &&
      callback?.type === 'ArrowFunctionExpression' &&
      callback.params.length < 3 &&
      callback.params.every(
        (one) => one.type !== 'RestElement' && this.#isAliasReadOnly(one, contentsOf(owner), aliases),
      )
    );
  }

  #onlyReadsArgument({ callee }: CallExpression, value: Value): boolean {
    if (callee.type !== 'MemberExpression') return false;
    const method = propertyOf(callee);
    if (this.#ownKeys.has(method)) return false;
    if (/^Object\.(?:keys|values|entries)$/.test(nameOf(callee))) return contentsOf(value).length === 0;
    return (
      value.every(({ kind }) => kind === 'function') && (VISITING_METHOD.test(method) || CALLBACK_METHOD.test(method))
    );
  }

  #isAliasReadOnly(alias: AnyNode, value: Value, aliases: number): boolean {
    if (value.length === 0) return true;
    if (alias.type !== 'Identifier')
      return value.every(({ kind, contents }) => kind !== 'function' && contents.length === 0);
    return (
      aliases < ALIASES_MAX &&
      this.of(alias.name).every((use) => use === alias || this.isReadOnly(use, value, aliases + 1))
    );
  }
}

function propertyOf({ computed, property }: MemberExpression): string {
  return computed ? '' : nameOf(property);
}

function isWrittenBy(parent: AnyNode, node: AnyNode): boolean {
  switch (parent.type) {
    case 'AssignmentExpression':
    case 'AssignmentPattern':
    case 'ForInStatement':
    case 'ForOfStatement':
      return parent.left === node;
    case 'VariableDeclarator':
      return parent.id === node;
    case 'UnaryExpression':
      return parent.operator === 'delete';
    default:
      return ['UpdateExpression', 'ArrayPattern', 'ObjectPattern', 'RestElement'].includes(parent.type);
  }
}
