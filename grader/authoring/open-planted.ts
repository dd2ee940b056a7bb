import type { Plugin } from 'esbuild';
import { installGuardApart } from '../harness/cluster/guard.ts';
import type { OpenNode } from '../harness/cluster/held-node.ts';
import { openLive } from '../harness/cluster/live-node.ts';
import type { Parts } from '../harness/protocol/kit.ts';
import { kitOf, taskOf } from '../harness/protocol/known.ts';
import { bundledUrl } from '../support/bundled-url.ts';
import { referencesIn } from '../workbook/reference-in.ts';

const PLANTED = 'planted';

/** Opens nodes whose `part` is this code, with references for the others; with the reference for it too where there is no code. */
export async function openPlanted(root: string, part: string, code?: string): Promise<OpenNode> {
  // What a promise of the code throws is the code's own fault, and ends no process.
  installGuardApart();
  const references = referencesIn(root);
  const kit = kitOf(part);
  const exports = kit
    .partsWith(part)
    .map(
      (name) =>
        `export * as ${name} from ${JSON.stringify(name === part && code !== undefined ? PLANTED : references.get(taskOf(name)))};`,
    );
  const program = kit.programOf(
    (await import(await bundledUrl(root, exports.join('\n'), planted(root, code)))) as Parts,
  );
  return (birth) => openLive(program, birth, []);
}

function planted(root: string, contents = ''): Plugin {
  return {
    name: PLANTED,
    setup: (setup) => {
      setup.onResolve({ filter: /^planted$/ }, ({ path }) => ({ path, namespace: PLANTED }));
      setup.onLoad({ filter: /.*/, namespace: PLANTED }, () => ({ contents, loader: 'ts', resolveDir: root }));
    },
  };
}
