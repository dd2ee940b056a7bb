/**
 * Starts a line of a diagram row that shows raw data, such as a field that the protocol doesn't describe. These lines
 * come last, and pages collapse or omit them.
 */
export const RAW_INDENT = '    ';

export function isRawLine(line: string): boolean {
  return line.startsWith(RAW_INDENT);
}
