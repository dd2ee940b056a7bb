import { nodeFactoryOf, taskOf } from '../../../../protocols/index.ts';
import { SCRIPT_PART } from '../../../../learning/study/quiz/raft/perform-script.ts';
import { SCRIPT_ENGINE_ASSET } from '../../site/quiz/script-messages.ts';
import { RAFT_ENGINE_ASSET, RAFT_PART } from '../../site/scenes/raft-cluster.ts';
import { referencesIn } from '../../../../grading/workbook/solutions.ts';
import { bundleForSite } from './bundle-for-site.ts';
import { packAsset } from './pack-asset.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';

/** Whether the workbook has the references of tasks 1 to 6, which the home page and the introduction run. */
export function hasLiveClusters(source: SiteSource): boolean {
  return raftReferences(source, RAFT_PART).every(({ file }) => file !== undefined);
}

/** Builds the engines of those clusters and of the quiz's runs. Unlike play's, they have only the references that they need. */
export async function raftEngineAsset(source: SiteSource): Promise<SiteFiles> {
  if (!hasLiveClusters(source)) return {};
  const [live, scripted] = await Promise.all([
    bundleEngine(source, 'scenes/raft-engine.ts', RAFT_PART),
    bundleEngine(source, 'quiz/script-engine.ts', SCRIPT_PART),
  ]);
  return { [RAFT_ENGINE_ASSET]: live, [SCRIPT_ENGINE_ASSET]: scripted };
}

async function bundleEngine(source: SiteSource, entry: string, lastPart: string): Promise<Uint8Array> {
  const references = raftReferences(source, lastPart);
  const lines = [
    `import { start } from './grader/apps/web/site/${entry}';`,
    ...references.map(({ part, file }) => `import * as ${part} from ${JSON.stringify(file)};`),
    `start({ ${references.map(({ part }) => part).join(', ')} });`,
  ];
  const bundled = await bundleForSite(source, {
    stdin: { contents: lines.join('\n'), resolveDir: source.root },
    format: 'iife',
  });
  return packAsset(Object.values(bundled).join(''));
}

function raftReferences(
  { workbook }: SiteSource,
  lastPart: string,
): readonly { part: string; file: string | undefined }[] {
  const files = referencesIn(workbook);
  return nodeFactoryOf(lastPart)
    .partsWith(lastPart)
    .map((part) => ({ part, file: files.get(taskOf(part)) }));
}
