import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { unescape } from 'node:querystring';
import sirv from 'sirv';
import { UsageError } from '../../../../base/usage-error.ts';
import { NOT_FOUND_PAGE } from './site-paths.ts';

export interface SiteServer {
  /** The home page's address, with a trailing slash. */
  readonly url: string;
  readonly close: () => Promise<void>;
}

const HOST = '127.0.0.1';
/** Matches a path through a folder such as `.git`. */
const HIDDEN = /[/\\]\./;

/** Serves a folder to this machine only, as a static host would. Port 0 stands for any free port. */
export async function serveSite(folder: string, port: number, base = '/'): Promise<SiteServer> {
  // With `dev`, files are looked up for each request, so the site can be rebuilt meanwhile.
  const serveFile = sirv(folder, {
    dev: true,
    etag: true,
    onNoMatch: (_, response) => void sendNotFound(folder, response),
  });
  const server = createServer((request, response) => {
    const [path = '', query] = (request.url ?? '').split('?');
    if (!`${path}/`.startsWith(base) || HIDDEN.test(unescape(path))) response.writeHead(404).end();
    // A page's relative links need the trailing slash.
    else if (/^(?:\/[\w-]+)+$/.test(path))
      response.writeHead(302, { location: `${path}/${query ? `?${query}` : ''}` }).end();
    else serveFile(Object.assign(request, { url: path.slice(base.length - 1) }), response);
  });
  try {
    await once(server.listen(port, HOST), 'listening');
  } catch (error) {
    const reason = (error as NodeJS.ErrnoException).code === 'EADDRINUSE' ? 'is in use' : 'is not available to you';
    throw new UsageError(`Port ${port} ${reason}. Choose another with --port, or any free one with --port 0.`);
  }
  return {
    url: `http://${HOST}:${(server.address() as AddressInfo).port}${base}`,
    close: async () => {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
}

async function sendNotFound(folder: string, response: ServerResponse): Promise<void> {
  const page = await readFile(join(folder, NOT_FOUND_PAGE)).catch(() => '');
  response.writeHead(404, { 'content-type': 'text/html' }).end(page);
}
