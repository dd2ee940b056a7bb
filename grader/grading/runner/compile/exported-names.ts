import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';

/** Lists a compiled module's exports without running it. */
export async function exportedNames(file: string): Promise<readonly string[]> {
  const { metafile } = await build({
    entryPoints: [file],
    bundle: false,
    format: 'esm',
    write: false,
    metafile: true,
    logLevel: 'silent',
    outdir: '.',
  });
  return Object.values(metafile.outputs).flatMap((output) => output.exports);
}

/** Generates a module that re-exports `names` from `file` by absolute URL. */
export function reexport(file: string, names: readonly string[]): string {
  return `export { ${names.join(', ')} } from ${JSON.stringify(pathToFileURL(file).href)};\n`;
}
