/** Matches the compiler's output, which has no comments between statements and may add a number to the name. */
const STUB_CALL = /\bnotWritten\d*\("([\w$.]+)"\)/g;

/** Returns the exports that are stubs in a compiled file. */
export function findStubs(compiled: string, exports: readonly string[]): readonly string[] {
  const stubs = new Set(Array.from(compiled.matchAll(STUB_CALL), ([, name]) => name));
  return exports.filter((name) => stubs.has(name));
}
