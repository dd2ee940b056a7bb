import { buildSync } from 'esbuild';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { scratchFolder } from '../scratch.ts';
import type { NodeCommand } from '../../apps/processes/cluster/node-process.ts';
import { NODE_TARGET } from '../../base/node-version.js';

/** An entry point that serves the test program named by its argument, with its disk in the working directory. */
const ENTRY = `
import { openLive } from '../../harness/cluster/live-node.ts';
import { serve, takeOverStdio } from '../../apps/processes/run-node.ts';
import * as programs from './programs.ts';

const stdio = takeOverStdio(() => process.exit(0));
const open = (birth) => openLive(programs[process.argv[2]], birth, []);
process.exit(await serve({ open, stdio, settings: { dir: process.cwd(), keepsDisk: true, seed: 1 } }));
`;

/** Compiles the test programs. Returns a function that gives the command for running one as a node. */
export function compileTestNodes(): (program: string) => NodeCommand {
  const outfile = join(scratchFolder('node '), 'node.mjs');
  buildSync({
    stdin: { contents: ENTRY, resolveDir: fileURLToPath(new URL('.', import.meta.url)), loader: 'ts' },
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
    packages: 'external',
    logLevel: 'silent',
  });
  return (name) => ({ program: process.execPath, args: [outfile, name] });
}
