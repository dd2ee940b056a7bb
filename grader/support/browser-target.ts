/**
 * esbuild's target for the grader's browser code. It matches `lib` in `web/tsconfig.json`, and the built-ins that
 * `web/features/required-features.ts` requires.
 */
export const BROWSER_TARGET = 'es2025';
