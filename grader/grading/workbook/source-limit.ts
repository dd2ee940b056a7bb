/** The largest file that is graded, imported or kept after a grading. */
export const SOURCE_BYTES_MAX = 1024 * 1024;
