import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vitest/config';
import type * as Binding from './binding.ts';

export const HIDDEN_SUITES = 'tasks/**/hidden/*.test.ts';

const HIDDEN_SUITE_PATH = /\/hidden\/[^/]+\.test\.ts$/;

/**
 * Lets Vitest run a task's hidden suites. Each suite is replaced by a module that declares the same tests, and gets
 * their verdicts from the grader's runner. Only that runner can stop code that hangs or ends its process.
 */
export function hiddenSuitesPlugin(): Plugin {
  let root = '';
  let bindingUrl: Promise<string> | undefined;
  return {
    name: 'hidden-suites',
    enforce: 'pre',
    // The compiled grader finds its other entry points by its own URL, so Vite must not transform it.
    config: () => ({ test: { server: { deps: { external: [/\/the-consensus[^/]*\/\w+\/vitest\.js$/] } } } }),
    configResolved: (config) => {
      ({ root } = config);
    },
    async load(file) {
      if (!HIDDEN_SUITE_PATH.test(file)) return undefined;
      const url = await (bindingUrl ??= compileBinding());
      const { generateTestModule } = (await import(url)) as typeof Binding;
      const { code, inputs } = await generateTestModule(root, file, url);
      for (const input of inputs) this.addWatchFile(input);
      return code;
    },
  };
}

/** Builds the grader if necessary, and returns the URL of the compiled `binding.ts`. */
async function compileBinding(): Promise<string> {
  // A computed path keeps the bundler out of Vitest's compiled configuration.
  const repository = join(import.meta.dirname, '../../..');
  const { findBundle } = (await import(pathToFileURL(join(repository, 'grader/bin/bundle.js')).href)) as {
    readonly findBundle: (root: string) => Promise<string>;
  };
  return pathToFileURL(join(await findBundle(repository), 'vitest.js')).href;
}
