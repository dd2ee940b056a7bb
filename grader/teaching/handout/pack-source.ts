import { transform } from 'esbuild';
import { withPackedCode } from '../../bin/packed-sources.js';
import { NODE_TARGET } from '../../base/node-version.js';

/** Makes a source of the grader unreadable, apart from the types that a learner's editor needs. */
export async function packSource(source: string): Promise<string> {
  const { ts } = await import('ts-morph');
  const { outputText } = ts.transpileDeclaration(source, { compilerOptions: { removeComments: true, strict: true } });
  const { code } = await transform(source, { loader: 'ts', format: 'esm', target: NODE_TARGET, minify: true });
  return withPackedCode(outputText, code);
}
