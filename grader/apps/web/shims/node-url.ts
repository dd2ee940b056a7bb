/** The browser's stand-in for `node:url`, for absolute POSIX paths. */
export function pathToFileURL(path: string): URL {
  return new URL(`file://${path.split('/').map(encodeURIComponent).join('/')}`);
}
