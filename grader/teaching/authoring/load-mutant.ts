import type { Plugin } from 'esbuild';
import { trackRejections } from '../../harness/cluster/guard.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { openLive } from '../../harness/cluster/live-node.ts';
import type { Parts } from '../../harness/protocol/node-factory.ts';
import { nodeFactoryOf, taskOf } from '../../protocols/index.ts';
import { bundleToDataUrl } from '../../base/system/bundle-to-data-url.ts';
import { referencesIn } from '../../grading/workbook/solutions.ts';

/** Name of the virtual module through which the bundler loads the mutated source. */
const MUTANT_MODULE = 'planted';

/**
 * Returns a function that creates nodes in which the task module named `part` runs the mutated source `code`. All other
 * modules use the reference solutions, as does `part` if `code` is omitted.
 */
export async function loadMutant(root: string, part: string, code?: string): Promise<OpenNode> {
  // An unhandled rejection in the mutant must count as its failure instead of ending the process.
  trackRejections();
  const references = referencesIn(root);
  const factory = nodeFactoryOf(part);
  // `partsWith` lists all task modules of a node that contains `part`.
  const exports = factory
    .partsWith(part)
    .map(
      (name) =>
        `export * as ${name} from ${JSON.stringify(name === part && code !== undefined ? MUTANT_MODULE : references.get(taskOf(name)))};`,
    );
  const program = factory.programOf(
    (await import(await bundleToDataUrl(root, exports.join('\n'), mutantPlugin(root, code)))) as Parts,
  );
  return (init) => openLive(program, init, []);
}

function mutantPlugin(root: string, contents = ''): Plugin {
  return {
    name: MUTANT_MODULE,
    setup: (setup) => {
      setup.onResolve({ filter: /^planted$/ }, ({ path }) => ({ path, namespace: MUTANT_MODULE }));
      setup.onLoad({ filter: /.*/, namespace: MUTANT_MODULE }, () => ({ contents, loader: 'ts', resolveDir: root }));
    },
  };
}
