/** The browser's stand-in for `node:module`. A built-in's name without the prefix counts as a package. */
export function isBuiltin(name: string): boolean {
  return name.startsWith('node:');
}
