/** How runtimes report a fatal error. Most print a stack trace or a version after it. Capture groups form the message. */
const FATAL_ERRORS: readonly RegExp[] = [
  /^n\d+ stopped(?: while handling .*?)?: (.*)$(?![^])/gm, // a task's node
  /^(FATAL ERROR: .*)/gm, // V8
  /^(\w*Error\b.*)(?:\n(?!\w*Error\b).*)*?\n +(at .*?)(?: \{)?$(?=[^]*^Node\.js v\d)/gm, // Node.js, an Error
  /^(.*)\n\(Use `node --trace-uncaught/gm, // Node.js, any other thrown value
  /^((?:panic|fatal error): .*)/gm, // Go
  /^thread .* (panicked at .*)(?:\n(?!note: )(.*))?/gm, // Rust
  /^Exception in thread ".*?" (.*)(?:\n\t(at .*))?/gm, // Java
  /^ +(File ".*", line \d+,).*(?:\n {4}.*)*\n(\S.*)$(?![^])/gm, // Python
];

/** Describes why a process ended, from the end of its standard error. Returns '' if it wrote nothing. */
export function describeCrash(stderr: string): string {
  const text = stderr.replaceAll('\r\n', '\n').trimEnd();
  for (const pattern of FATAL_ERRORS) {
    const match = [...text.matchAll(pattern)].at(-1);
    if (match) return `Its error: ${match.slice(1).join(' ').trimEnd()}`;
  }
  // Stack frames are indented.
  const lastLine = text.split('\n').findLast((line) => /^(?!Node\.js v\d)[^\s}]/.test(line));
  return lastLine === undefined ? '' : `Last output: ${lastLine}`;
}
