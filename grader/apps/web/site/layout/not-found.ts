// The script of `404.html`. The site may be under any path, so it looks for its root among the address's folders.

/** Defined by `apps/web/build/site/build-site.ts`. */
declare const ASSET_FOLDER: string;

async function isSiteRoot(url: string): Promise<boolean> {
  try {
    const response = await fetch(`${url}${ASSET_FOLDER}book.json`);
    // Some hosts answer every address with a page.
    return response.ok && 'tasks' in ((await response.json()) as object);
  } catch {
    return false;
  }
}

async function findSiteRoot(): Promise<string | null> {
  const folders = location.pathname.split('/').slice(0, -1);
  for (let depth = folders.length; depth > 0; depth--) {
    const url = `${location.origin}${folders.slice(0, depth).join('/')}/`;
    if (await isSiteRoot(url)) return url;
  }
  return null;
}

const root = await findSiteRoot();
if (root !== null) {
  for (const link of document.querySelectorAll('a')) link.href = root + (link.dataset['page'] ?? '');
  document.querySelector('nav')?.removeAttribute('hidden');
}

export {};
