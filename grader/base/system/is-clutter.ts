/** Files that operating systems and tools add. */
const CLUTTER = /^(?:\.|__MACOSX$|node_modules$|Thumbs\.db$|desktop\.ini$|timestamp\.txt$)/i;

export function isClutter(name: string): boolean {
  return CLUTTER.test(name);
}
