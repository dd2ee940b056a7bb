/** Appends a line number if known, as in `onAppendEntries (line 42)`. */
export function withLine(text: string, line: number | undefined): string {
  return line === undefined ? text : `${text} (line ${line})`;
}
