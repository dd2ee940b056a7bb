// Runs a maintainer's script, which Node.js 20 can't load as TypeScript: `node run-script.js <file> [arguments]`.
import { basename, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';

const [script] = process.argv.splice(2, 1);
const outfile = resolve('node_modules/.cache', `${basename(script, '.ts')}.mjs`);
await build({
  entryPoints: [resolve(import.meta.dirname, script)],
  bundle: true,
  platform: 'node',
  format: 'esm',
  packages: 'external',
  outfile,
});
await import(pathToFileURL(outfile).href);
