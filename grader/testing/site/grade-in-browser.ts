import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import sirv from 'sirv';
import type { TaskResult } from '../../grading/results/model.ts';
import { onFileFinished } from '../cleanup.ts';
import type { Sources } from '../../apps/web/site/book.ts';
import { bundleForSite } from '../../apps/web/build/site/bundle-for-site.ts';

/** Grades the learner's files for a task, and returns the result that would be stored. `seeds` is as in `--seeds`. */
export type Grade = (task: string, sources: Sources, seeds?: number) => Promise<TaskResult>;

/** Grades with a site's workers, under its content security policy. `open` shows a URL in a browser. */
export async function gradeInBrowser(repository: string, site: string, open: (url: string) => unknown): Promise<Grade> {
  const serveFile = sirv(await addDriverPage(repository, site), { dev: true, etag: true });
  let askedForSubmission: (response: ServerResponse) => void;
  const nextRequest = (): Promise<ServerResponse> => new Promise((resolve) => (askedForSubmission = resolve));
  let waiting = nextRequest();
  let onResult: (result: Promise<unknown>) => void;
  const server = createServer((request, response) => {
    if (request.url === '/submission') askedForSubmission(response);
    else if (request.url === '/result') onResult(json(request).finally(() => response.end()));
    else serveFile(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onFileFinished(() => server.close().closeAllConnections());
  await open(`http://127.0.0.1:${(server.address() as AddressInfo).port}/driver.html`);
  return async (task, sources, seeds) => {
    const response = await waiting;
    waiting = nextRequest();
    response.setHeader('cache-control', 'no-store').end(JSON.stringify({ task, sources, seeds }));
    const result = (await new Promise<unknown>((resolve) => (onResult = resolve))) as TaskResult | { error: string };
    if ('error' in result) throw new Error(result.error);
    return result;
  };
}

async function addDriverPage(root: string, site: string): Promise<string> {
  const assets = `assets/${readdirSync(join(site, 'assets')).join()}`;
  const scripts = await bundleForSite(
    { root, workbook: root },
    { entryPoints: ['grader/apps/web/site/testing/grading-driver.ts'] },
  );
  for (const [name, text] of Object.entries(scripts)) writeFileSync(join(site, assets, name), text);
  const [policy] =
    /<meta http-equiv="Content-Security-Policy".*?>/.exec(readFileSync(join(site, 'index.html'), 'utf8')) ?? [];
  if (policy === undefined) throw new Error('The home page has no content security policy.');
  writeFileSync(
    join(site, 'driver.html'),
    `<!doctype html><meta charset="utf-8">${policy}<script type="module" src="${assets}/grading-driver.js"></script>`,
  );
  return site;
}
