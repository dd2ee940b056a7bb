import { parse, type AnyNode } from 'acorn';
import { digestOf } from '../../../harness/trace/trace.ts';
import { isLoopCounter } from './insert-loop-counters.ts';
import { isPrint } from './instrumentation.ts';

const IGNORED_FIELDS = ['start', 'end', 'raw'];

/**
 * Returns a digest of some exports of a compiled module, with the helpers and constants that they use. Prints, comments
 * and layout don't change it.
 */
export function digestOfExports(code: string, exports: readonly string[]): string {
  const declarations = new Map<string, AnyNode>();
  const used = new Set<string>();
  for (const node of parse(code, { ecmaVersion: 'latest', sourceType: 'module' }).body) {
    for (const one of node.type === 'VariableDeclaration' ? node.declarations : [node])
      if ('id' in one && one.id.type === 'Identifier') declarations.set(one.id.name, one);
    for (const { local, exported } of node.type === 'ExportNamedDeclaration' ? node.specifiers : [])
      if ('name' in local && 'name' in exported && exports.some((name) => name.split('.')[0] === exported.name))
        used.add(local.name);
  }
  const texts: string[] = [];
  // The set grows while it is iterated.
  for (const name of used)
    texts.push(
      JSON.stringify(declarations.get(name) ?? null, (field, value: unknown) => {
        if (IGNORED_FIELDS.includes(field)) return undefined;
        if (field === 'name' && typeof value === 'string' && declarations.has(value)) used.add(value);
        if (Array.isArray(value)) return withoutPrints(value as readonly (AnyNode | null)[]);
        return typeof value === 'bigint' ? String(value) : withoutBraces(value as AnyNode | null);
      }),
    );
  return digestOf(texts.join());
}

function withoutPrints(nodes: readonly (AnyNode | null)[]): readonly (AnyNode | null)[] {
  return nodes.filter((node) => !node || !(isPrint(node) || isLoopCounter(node)));
}

/** A print beside a single statement needs braces. */
function withoutBraces(node: AnyNode | null | undefined): unknown {
  const body = node?.type === 'BlockStatement' ? withoutPrints(node.body) : [];
  return body.length === 1 ? withoutBraces(body[0]) : node;
}
