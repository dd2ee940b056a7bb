import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import sirv from 'sirv';
import { gradeIn } from '../../cli/testing/grade-in.ts';
import { readLastRun } from '../../report/last-run.ts';
import type { TaskResult } from '../../results/model.ts';
import { onFileFinished } from '../../testing/cleanup.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import type { Sources } from '../../web/site/book.ts';
import { discover } from '../../workbook/discover.ts';
import { bundleForSite } from '../bundle-for-site.ts';

/** Grades the learner's files for a task, and returns the result that would be stored. */
export type Grade = (task: string, sources: Sources) => Promise<TaskResult>;

/** Grades with the command line, in a copy of the workbook. */
export async function gradeInTerminal(repository: string): Promise<Grade> {
  const book = emptyWorkbook();
  const restoreTasks = (): void => cpSync(join(repository, 'tasks'), join(book.root, 'tasks'), { recursive: true });
  restoreTasks();
  const { tasks } = await discover(book.root);
  const { grade } = gradeIn(book);
  return async (task, sources) => {
    restoreTasks();
    rmSync(join(book.root, '.grade'), { recursive: true, force: true });
    for (const { id, submission } of tasks) if (sources[id] !== undefined) writeFileSync(submission, sources[id]);
    const { out, err } = await grade(task, '--no-cache');
    const last = await readLastRun(book.root, task);
    if (!last) throw new Error(`No result was stored:\n${out}${err}`);
    return JSON.parse(JSON.stringify(last.result).replaceAll(book.root, '/workbook')) as TaskResult;
  };
}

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
  return async (task, sources) => {
    const response = await waiting;
    waiting = nextRequest();
    response.setHeader('cache-control', 'no-store').end(JSON.stringify({ task, sources }));
    const result = (await new Promise<unknown>((resolve) => (onResult = resolve))) as TaskResult | { error: string };
    if ('error' in result) throw new Error(result.error);
    return result;
  };
}

async function addDriverPage(root: string, site: string): Promise<string> {
  const assets = `assets/${readdirSync(join(site, 'assets')).join()}`;
  const scripts = await bundleForSite(
    { root, workbook: root },
    { entryPoints: ['grader/web/site/testing/grading-driver.ts'] },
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
