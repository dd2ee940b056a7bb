import type { AnyNode } from 'acorn';
import type { CompiledForm } from './compile-script.ts';
import { parseSourceMap } from './source-map.ts';

// Inserted code must preserve the program's meaning: place it on the syntax tree, use fresh names, and evaluate nothing
// twice. `rewriting.slow.test.ts` compares seeded programs before and after.

/** Maps nodes of the compiled code to the learner's file. Generated code has no position. */
export interface SourcePositions {
  /** The lines of the original TypeScript file. */
  readonly source: readonly string[];
  /** Returns the 1-based line on which a node starts, and that line's text from there. */
  readonly positionOf: (node: AnyNode) => { readonly line: number; readonly rest: string } | undefined;
  readonly lastLineOf: (node: AnyNode) => number | undefined;
}

export function readSourceMap(json: string): SourcePositions {
  const map = parseSourceMap(json);
  // The bundle's entry point comes last, after the `#harness` module that it imports.
  const source = (map.sourcesContent.at(-1) ?? '').split(/\r\n|[\r\n\u2028\u2029]/);
  return {
    source,
    positionOf: ({ loc }) => {
      const found = loc ? map.find(loc.start.line, loc.start.column) : undefined;
      return found && { line: found.line, rest: source[found.line - 1]?.slice(found.column) ?? '' };
    },
    lastLineOf: ({ loc }) => (loc ? map.find(loc.end.line, loc.end.column - 1)?.line : undefined),
  };
}

/** Returns the code that exports an inserted variable. */
export function exportSource(variable: string, name: string, form: CompiledForm): string {
  return form === 'module'
    ? `\nexport { ${variable} as ${name} };\n`
    : `\n$exports = { ...$exports, ${name}: ${variable} };\n`;
}

/** Recognizes a statement such as `console.log(…)`. It is never instrumented, so it is no suspect and on no path. */
export function isPrint(node: AnyNode): boolean {
  if (node.type !== 'ExpressionStatement' || node.expression.type !== 'CallExpression') return false;
  const { callee } = node.expression;
  return callee.type === 'MemberExpression' && callee.object.type === 'Identifier' && callee.object.name === 'console';
}

/** Returns the name of the outermost named function, unless the compiler generated it. */
export function enclosingFunction(ancestors: readonly AnyNode[]): string | undefined {
  for (const [i, node] of ancestors.entries()) {
    if (!node.type.includes('Function')) continue;
    const owner = node.type === 'FunctionDeclaration' ? node : ancestors[i - 1];
    const id = owner && ('key' in owner ? owner.key : 'id' in owner ? owner.id : undefined);
    if (id?.type === 'PrivateIdentifier') return `#${id.name}`;
    if (id?.type === 'Identifier') return /^(\$|__)/.test(id.name) ? undefined : id.name;
  }
  return undefined;
}

/** Returns `base`, numbered if necessary, as a variable name that the compiled code doesn't use. */
export function freshName(base: `$${string}`, code: string): string {
  const taken = new Set(code.match(new RegExp(`\\${base}\\d*`, 'g')));
  let name: string = base;
  for (let i = 2; taken.has(name); i++) name = `${base}${i}`;
  return name;
}
