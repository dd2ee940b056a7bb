import type { Program } from 'acorn';
import { CONSTANTS_HOOK } from '../constant-watcher.ts';
import { freshName } from './fresh-name.ts';
import { exportSource } from './instrumentation.ts';
import { mayReachGlobals, namesOfConstants } from './module-state.ts';

/** Generates the export `CONSTANTS_HOOK`, unless the module can keep state outside itself. */
export function exportConstantsSource(code: string, program: Program): string {
  if (mayReachGlobals(code)) return '';
  const names = namesOfConstants(program);
  const list = names ? `[${names.join(', ')}]` : 'undefined';
  const hook = freshName(CONSTANTS_HOOK, code);
  return `const ${hook} = () => ${list};${exportSource(hook, CONSTANTS_HOOK, 'module')}`;
}
