const FRAME = /^\s+at /;
/** Captures the TypeScript file and line of a source-mapped stack frame. */
const SOURCE_PLACE = /^\s+at (?:async )?(?:.*? \()?(.+\.ts:\d+):\d+\)?$/;

/**
 * Shortens the stack trace of a hidden suite's error to its lines in the workbook, as relative paths. The suite's source
 * map places them in `folder`, where it was compiled. A trace without such a line is returned whole.
 */
export function locateSuiteError(stack: string, folder: string): string {
  const lines = stack.split('\n');
  const places = lines
    .flatMap((line) => SOURCE_PLACE.exec(line)?.[1] ?? [])
    .map((place) => (place.startsWith(folder) ? place.slice(folder.length + 1).replaceAll('\\', '/') : place));
  if (places.length === 0) return stack;
  return [...lines.filter((line) => !FRAME.test(line)), ...places.map((place) => `    at ${place}`)].join('\n');
}
