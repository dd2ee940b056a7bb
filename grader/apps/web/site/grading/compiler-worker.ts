import { expose } from 'comlink';
import { initialize } from 'esbuild-wasm';
import { compileSource } from '../../../../grading/runner/compile/compile-source.ts';
import { fetchAsset } from '../assets.ts';
import { COMPILER_WASM } from './asset-names.ts';
import { findUnsupportedSyntax } from './find-unsupported-syntax.ts';

// The compiler must be esbuild, because the path's hooks are inserted into its output.

/** Entry point of the web worker that compiles learners' files. The build replaces esbuild with esbuild-wasm. */
const api = {
  start: async (): Promise<void> => {
    // Not streamed, because some hosts serve WebAssembly with the wrong media type.
    const wasmModule = await WebAssembly.compile(await (await fetchAsset(COMPILER_WASM)).arrayBuffer());
    await initialize({ wasmModule, worker: false });
  },
  compileSource,
  findUnsupportedSyntax,
};

export type CompilerApi = typeof api;

expose(api);
