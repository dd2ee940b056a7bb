/** Headings of the code that is compared function by function, in the terminal and on the site. */
export const PAIR_LABELS = {
  own: (line: number): string => `Yours, at line ${line}`,
  same: (line: number): string => `Yours, at line ${line}, has the same code`,
  onlyOwn: (line: number): string => `Only in your file, at line ${line}`,
  definitions: 'Types and constants',
} as const;
