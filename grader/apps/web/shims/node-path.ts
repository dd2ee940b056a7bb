/** The browser's stand-in for `node:path`. All paths are POSIX paths. */
export { basename, dirname, extname, isAbsolute, join, posix, relative, resolve, sep } from 'pathe';
