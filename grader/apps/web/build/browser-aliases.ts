import { join } from 'node:path';
import type { Plugin } from 'esbuild';

/** Only modules without I/O have a shim, so importing `node:fs` into a page fails the build. */
const ALIASES: Readonly<Record<string, string>> = {
  'node:crypto': 'grader/apps/web/shims/node-crypto.ts',
  'node:module': 'grader/apps/web/shims/node-module.ts',
  'node:url': 'grader/apps/web/shims/node-url.ts',
  'node:path': 'grader/apps/web/shims/node-path.ts',
  'node:util': 'grader/apps/web/shims/node-util.ts',
  '#harness': 'grader/api/harness.ts',
};

/** Resolves Node.js's modules to browser shims, and `#harness` to its source file. */
export function browserAliases(root: string): Plugin {
  return {
    name: 'browser-aliases',
    setup: (setup) => {
      setup.onResolve({ filter: /^(node:|#harness$)/ }, ({ path }) => {
        const alias = ALIASES[path];
        return alias === undefined ? undefined : { path: join(root, alias) };
      });
    },
  };
}
