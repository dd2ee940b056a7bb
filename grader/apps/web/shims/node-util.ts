/** The browser's stand-in for `node:util`: Node.js's own formatter, extracted as a library. */
export { formatWithOptions, inspect } from 'node-inspect-extracted';
