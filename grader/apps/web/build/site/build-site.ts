import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { SERVICE_WORKER, type Deployment } from '../../site/offline/deployment.ts';
import { buildAssets } from './build-assets.ts';
import { bundleForSite } from './bundle-for-site.ts';
import { listPages } from './list-pages.ts';
import { headerLinks } from './navigation.ts';
import { readDocuments } from './read-documents.ts';
import { searchAssets } from './search-entries.ts';
import { linkBetween, NOT_FOUND_PAGE, pageFile } from './site-paths.ts';
import { renderSiteTemplate, type SiteFiles, type SiteSource } from './site-source.ts';

const PARTIALS = {
  article: 'report/article.html.hbs',
  nextTask: 'site/home-next-task.html.hbs',
  taskList: 'site/home-task-list.html.hbs',
  standing: 'report/standing.html.hbs',
  strip: 'report/strip.html.hbs',
  taskRow: 'report/task-row.html.hbs',
};

/** Builds every file of the site. The same source always gives the same files. */
export async function buildSite(source: SiteSource): Promise<SiteFiles> {
  const [builtAssets, documents] = await Promise.all([buildAssets(source), readDocuments(source)]);
  const assets = { ...builtAssets, ...documents.runs, ...(await searchAssets(source, documents)) };
  const assetFolder = `assets/${contentHash(assets)}/`;
  const pages = await listPages(source, documents);
  const files: Record<string, string | Uint8Array> = { ...documents.figures };
  for (const [name, contents] of Object.entries(assets)) files[assetFolder + name] = contents;
  const fingerprints = Object.fromEntries(Object.entries(files).map(([path, file]) => [path, fingerprintOf(file)]));
  for (const page of pages) {
    const links = (extension: string): readonly string[] =>
      ['site', page.entry]
        .map((entry) => `${entry ?? ''}.${extension}`)
        .filter((name) => name in assets)
        .map((name) => linkBetween(page.path, assetFolder + name));
    const view = {
      ...page.view,
      title: page.title,
      home: linkBetween(page.path, ''),
      assets: linkBetween(page.path, assetFolder),
      navigation: headerLinks(page.path),
      styles: links('css'),
      scripts: links('js'),
    };
    const partials = { main: `site/${page.template}.html.hbs`, ...PARTIALS };
    const html = await renderSiteTemplate(source, 'layout', view, partials);
    files[pageFile(page.path)] = withFingerprint(html);
    fingerprints[page.path] = fingerprintOf(html);
  }
  const serviceWorker = await buildServiceWorker(source, { version: contentHash(files), assetFolder, fingerprints });
  // Without `.nojekyll`, GitHub Pages would leave out files whose names start with an underscore.
  return {
    ...files,
    ...serviceWorker,
    [NOT_FOUND_PAGE]: await buildNotFoundPage(source, assetFolder),
    '.nojekyll': '',
  };
}

/** The page is shown at any address, so it can't link to other files. Its script is inline. */
async function buildNotFoundPage(source: SiteSource, assetFolder: string): Promise<string> {
  const scripts = await bundleForSite(source, {
    entryPoints: ['grader/apps/web/site/layout/not-found.ts'],
    define: { ASSET_FOLDER: JSON.stringify(assetFolder) },
  });
  return renderSiteTemplate(source, 'not-found', { script: Object.values(scripts).join('') });
}

function buildServiceWorker(source: SiteSource, deployment: Deployment): Promise<SiteFiles> {
  return bundleForSite(source, {
    entryPoints: { [basename(SERVICE_WORKER, '.js')]: 'grader/apps/web/site/offline/service-worker.ts' },
    format: 'iife',
    define: { DEPLOYMENT: JSON.stringify(deployment) },
  });
}

function contentHash(files: SiteFiles): string {
  const hash = createHash('sha256');
  for (const path of Object.keys(files).sort()) {
    const contents = files[path] ?? '';
    hash.update(`${path}\0${contents.length}\0`).update(contents);
  }
  return hash.digest('hex').slice(0, 12);
}

/** `apps/web/site/offline/deployment.ts` checks a download against this. */
export function fingerprintOf(contents: string | Uint8Array): string {
  return createHash('sha256').update(contents).digest('hex').slice(0, 16);
}

/** Adds a page's fingerprint to its end. It is an attribute, because hosts strip comments. */
export function withFingerprint(page: string): string {
  const end = page.lastIndexOf('</body>');
  return `${page.slice(0, end)}<span hidden data-fingerprint="${fingerprintOf(page)}"></span>\n${page.slice(end)}`;
}
