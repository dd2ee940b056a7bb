import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TransformFailure } from 'esbuild';
import { UsageError } from '../../base/usage-error.ts';

/** Returns the exports of an author's TypeScript file. It has no runtime imports, so it needs no bundling. */
export async function importDataFile<Exports>(root: string, file: string): Promise<Exports> {
  const { transform } = await import('esbuild');
  try {
    const { code } = await transform(await readFile(join(root, file), 'utf8'), { loader: 'ts' });
    return (await import(`data:text/javascript,${encodeURIComponent(code)}`)) as Exports;
  } catch (error) {
    throw new UsageError(describeLoadError(file, error));
  }
}

function describeLoadError(file: string, error: unknown): string {
  const { errors: [first] = [], message } = error as Error & Partial<TransformFailure>;
  if (first?.location) return `${file}:${first.location.line} does not compile: ${first.text}.`;
  // Node.js quotes the whole module if an import fails.
  return `${file} can't be loaded: ${message.replace(/ from "data:.*/s, '')}. It may import only types.`;
}
