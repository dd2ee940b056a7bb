import type { Program } from 'acorn';
import { CONSTANTS_HOOK } from '../constant-watcher.ts';
import { freshName } from './fresh-name.ts';
import { exportSource } from './instrumentation.ts';
import { namesOfConstants } from './module-state.ts';

/** Generates the export `CONSTANTS_HOOK`, unless the module can keep state outside its constants. */
export function exportConstantsSource(code: string, program: Program): string {
  const names = namesOfConstants(program);
  if (!names) return '';
  const hook = freshName(CONSTANTS_HOOK, code);
  return `const ${hook} = () => [${names.join(', ')}];${exportSource(hook, CONSTANTS_HOOK, 'module')}`;
}
