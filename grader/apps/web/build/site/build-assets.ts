import glob from 'fast-glob';
import { loadStarter } from '../../../../teaching/authoring/starter-of.ts';
import type { Book } from '../../site/book.ts';
import { bundleForSite } from './bundle-for-site.ts';
import { playAssets } from './play-assets.ts';
import { languageAssets } from './language-assets.ts';
import { gradingAssets } from './grading-assets.ts';
import { raftEngineAsset } from './raft-engine-asset.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';
import { interviewAsset, solutionAssets } from './study-assets.ts';

const BUILDERS: readonly ((source: SiteSource) => Promise<SiteFiles>)[] = [
  bookAsset,
  languageAssets,
  gradingAssets,
  pageScripts,
  playAssets,
  raftEngineAsset,
  interviewAsset,
  solutionAssets,
];

/** Builds the contents of `assets/<version>/`: scripts, styles and data. */
export async function buildAssets(source: SiteSource): Promise<SiteFiles> {
  const groups = await Promise.all(BUILDERS.map((build) => build(source)));
  return Object.fromEntries(groups.flatMap((files) => Object.entries(files)));
}

async function bookAsset({ workbook, tasks, hasSolutions, allowsReveal = false }: SiteSource): Promise<SiteFiles> {
  const book: Book = {
    tasks: await Promise.all(
      tasks.map(async (task) => ({
        id: task.id,
        manifest: task.manifest,
        starter: (await loadStarter(workbook, task)) ?? '',
      })),
    ),
    hasSolutions,
    allowsReveal,
  };
  return { 'book.json': JSON.stringify(book) };
}

/** Each script or style sheet in `web/site/pages` is an entry point. What they import lazily becomes a separate file. */
async function pageScripts(source: SiteSource): Promise<SiteFiles> {
  const entryPoints = await glob('grader/apps/web/site/pages/*.{ts,css}', {
    cwd: source.root,
    ignore: ['**/*.test.ts'],
  });
  return bundleForSite(source, { entryPoints: entryPoints.sort(), entryNames: '[name]', splitting: true });
}
