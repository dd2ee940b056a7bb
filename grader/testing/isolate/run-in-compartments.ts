import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { scratchFolder } from '../scratch.ts';

/** Evaluates each script in a real compartment, and returns the result of its export `run`, or `{ thrown }`. */
export function runInCompartments(scripts: readonly string[]): readonly unknown[] {
  const outfile = join(scratchFolder(), 'main.mjs');
  const entryPoints = [join(import.meta.dirname, 'compartment-main.ts')];
  buildSync({ entryPoints, outfile, bundle: true, format: 'esm', platform: 'node', keepNames: true });
  const options = { input: JSON.stringify(scripts), encoding: 'utf8', maxBuffer: Infinity } as const;
  return JSON.parse(execFileSync(process.execPath, [outfile], options)) as unknown[];
}
