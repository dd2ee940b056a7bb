import type { Program } from 'acorn';
import { REPLACE_FUNCTIONS_HOOK } from '../../../harness/cluster/wrap-functions.ts';
import { CONSTANTS_HOOK } from '../constant-watcher.ts';
import { freshName, exportSource } from './instrumentation.ts';
import { mayReachGlobals, namesOfConstants } from './module-state.ts';

/**
 * Generates the export `REPLACE_FUNCTIONS_HOOK`, with which the harness can replace a compiled module's exported
 * functions, even for calls within the module. This works because esbuild makes all top-level variables assignable.
 */
export function exportReplacerSource(code: string, { body }: Program): string {
  const imported = body.flatMap((node) => (node.type === 'ImportDeclaration' ? node.specifiers : []));
  const [replacer, by] = [freshName(REPLACE_FUNCTIONS_HOOK, code), freshName('$by', code)];
  const assignments = body
    .flatMap((node) => (node.type === 'ExportNamedDeclaration' && !node.source ? node.specifiers : []))
    .flatMap(({ local, exported }) =>
      local.type === 'Identifier' &&
      exported.type === 'Identifier' &&
      !imported.some((one) => one.local.name === local.name)
        ? [`${local.name} = ${by}(${local.name}, "${exported.name}");`]
        : [],
    );
  if (assignments.length === 0) return '';
  return `const ${replacer} = (${by}) => { ${assignments.join(' ')} };\nexport { ${replacer} as ${REPLACE_FUNCTIONS_HOOK} };\n`;
}

/** Generates the export `CONSTANTS_HOOK`, unless the module can keep state outside itself. */
export function exportConstantsSource(code: string, program: Program): string {
  if (mayReachGlobals(code)) return '';
  const names = namesOfConstants(program);
  const list = names ? `[${names.join(', ')}]` : 'undefined';
  const hook = freshName(CONSTANTS_HOOK, code);
  return `const ${hook} = () => ${list};${exportSource(hook, CONSTANTS_HOOK, 'module')}`;
}
