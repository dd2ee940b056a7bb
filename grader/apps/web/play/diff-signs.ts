/** What precedes each kind of line in a diff. */
export const DIFF_SIGNS = { both: ' ', first: '−', second: '+' } as const;
