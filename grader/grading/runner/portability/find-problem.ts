import { isBuiltin } from 'node:module';
import type { AnyNode, Program } from 'acorn';
import { parseSourceMap, type SourceMap } from '../compile/source-map.ts';
import { availableGlobals, reducedGlobals, removedMembers } from './built-ins.ts';
import { keyOf, ModuleIndex, type NodePath } from './module-index.ts';

const IN_ISOLATION = 'when a part is graded in isolation';
/** Functions that change their first argument. */
const MUTATOR = /^(Object|Reflect)\.(assign|definePropert(y|ies)|deleteProperty|set|setPrototypeOf)$/;

export interface PortabilityProblem {
  readonly description: string;
  readonly line: number;
  readonly column: number;
}

/** Finds the first thing in a compiled module that works differently in isolation. */
export function findPortabilityProblem(program: Program, map: string): PortabilityProblem | null {
  try {
    const index = new ModuleIndex(program);
    let sourceMap: SourceMap | undefined;
    for (const path of index.references) {
      const description = describeSyntax(path) ?? describeChange(path, index) ?? describeUse(path, index);
      if (description === undefined) continue;
      const { line = 0, column = 0 } = path[0].loc?.start ?? {};
      const found = (sourceMap ??= parseSourceMap(map)).find(line, column);
      if (found) return { description, line: found.line, column: found.column + 1 };
    }
  } catch (error) {
    // Deeply nested code can overflow the stack.
    if (!(error instanceof RangeError)) throw error;
  }
  return null;
}

const unavailable = (name: string): string => `\`${name}\` is not available ${IN_ISOLATION}`;

function describeSyntax([node, ...scopes]: NodePath): string | undefined {
  const isAwait = node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await);
  if (isAwait && !scopes.some(({ type }) => type.includes('Function')))
    return `top-level \`await\` is not supported ${IN_ISOLATION}: move it into the function that needs it`;
  if (node.type === 'ImportExpression') return unavailable('import()');
  if (node.type === 'MetaProperty' && node.meta.name === 'import') return unavailable('import.meta');
  if (node.type !== 'Literal') return undefined;
  if (typeof node.value === 'string' && isImport(scopes[0]) && isBuiltin(node.value))
    return `${node.value} is not available ${IN_ISOLATION}. Use only the language itself, its contract and #harness`;
  return undefined;
}

/** Recognizes a static import or re-export, or esbuild's version of `require(…)`. */
function isImport(node: AnyNode | undefined): boolean {
  if (node?.type === 'CallExpression') return node.callee.type === 'Identifier' && node.callee.name === '__require';
  return node !== undefined && 'source' in node;
}

/** Describes a change to a built-in object. They are all frozen in isolation, except for the global object. */
function describeChange([node, ...scopes]: NodePath, index: ModuleIndex): string | undefined {
  const [parent, grandparent] = scopes;
  const isChanged =
    parent?.type === 'MemberExpression'
      ? parent.object === node && isWritten(parent, grandparent)
      : parent?.type === 'CallExpression' &&
        parent.arguments[0] === node &&
        MUTATOR.test(index.globalPathOf(parent.callee, scopes)?.join('.') ?? '');
  const path = isChanged ? index.globalPathOf(node, scopes) : undefined;
  if (!path || !availableGlobals.has(path[0] ?? '')) return undefined;
  // SES ignores this assignment.
  if (path.join('.') === 'Error' && parent && keyOf(parent) === 'stackTraceLimit') return undefined;
  return `\`${path.join('.')}\` can't be changed ${IN_ISOLATION}: write a function or variable of your own`;
}

function isWritten(node: AnyNode, parent: AnyNode | undefined): boolean {
  if (parent?.type === 'AssignmentExpression') return parent.left === node;
  return parent?.type === 'UpdateExpression' || (parent?.type === 'UnaryExpression' && parent.operator === 'delete');
}

function describeUse([node, ...scopes]: NodePath, index: ModuleIndex): string | undefined {
  const [parent] = scopes;
  if (node.type === 'ObjectPattern') {
    const owner = parent?.type === 'VariableDeclarator' && parent.init && index.globalPathOf(parent.init, scopes);
    if (!owner) return undefined;
    return node.properties.map((property) => describeGlobal([...owner, keyOf(property) ?? ''])).find(Boolean);
  }
  const path = index.globalPathOf(node, scopes);
  return path && describeGlobal(path);
}

/** Describes a global or its member. A global that is missing locally too is not a difference. */
function describeGlobal(path: readonly string[]): string | undefined {
  const [global = '', member = ''] = path;
  const name = path.join('.');
  if (name === 'eval') return `\`eval\` can't see the file's variables ${IN_ISOLATION}`;
  if (removedMembers.has(name)) return unavailable(name);
  if (!Object.hasOwn(globalThis, global)) return undefined;
  if (!availableGlobals.has(global)) return unavailable(global);
  const isMissing = reducedGlobals.get(global)?.has(member) === false && member !== '' && !(member in {});
  return isMissing ? unavailable(`${global}.${member}`) : undefined;
}
