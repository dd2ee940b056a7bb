import { nodeFactoryOf, taskOf } from '../harness/protocol/registry.ts';
import { RAFT_ENGINE_ASSET, RAFT_PART } from '../web/site/scenes/raft-cluster.ts';
import { referencesIn } from '../workbook/reference-in.ts';
import { bundleForSite } from './bundle-for-site.ts';
import { packAsset } from './pack-asset.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';
import '../protocols/index.ts';

/** Whether the workbook has the references that the clusters of the home page and the introduction run. */
export function hasLiveClusters(source: SiteSource): boolean {
  return raftReferences(source).every(({ file }) => file !== undefined);
}

/** Builds the engine of those clusters. Unlike play's engine, it has only Raft and the references that it needs. */
export async function raftEngineAsset(source: SiteSource): Promise<SiteFiles> {
  if (!hasLiveClusters(source)) return {};
  const references = raftReferences(source);
  const lines = [
    `import { start } from './grader/web/site/scenes/raft-engine.ts';`,
    ...references.map(({ part, file }) => `import * as ${part} from ${JSON.stringify(file)};`),
    `start({ ${references.map(({ part }) => part).join(', ')} });`,
  ];
  const bundled = await bundleForSite(source, {
    stdin: { contents: lines.join('\n'), resolveDir: source.root },
    format: 'iife',
  });
  return { [RAFT_ENGINE_ASSET]: packAsset(Object.values(bundled).join('')) };
}

function raftReferences({ workbook }: SiteSource): readonly { part: string; file: string | undefined }[] {
  const files = referencesIn(workbook);
  return nodeFactoryOf(RAFT_PART)
    .partsWith(RAFT_PART)
    .map((part) => ({ part, file: files.get(taskOf(part)) }));
}
