/** Twenty times the longest reference solution. A longer file is not parsed, and a class's results don't keep it. */
export const WRONG_FILE_LENGTH_MAX = 64 * 1024;

/** Stands for the sentence in a suggested command, which refuses it. */
export const SENTENCE_PLACEHOLDER = '<what the code does wrong>';
