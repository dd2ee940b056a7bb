// Plain JavaScript, because the launcher reads it on any version of Node.js, before anything is compiled.

/** The major version of Node.js that the workbook requires. */
export const NODE_VERSION = 26;

/** esbuild's target for that version. */
export const NODE_TARGET = `node${NODE_VERSION}`;
