/**
 * esbuild's target for the grader's browser code. It matches `lib` in `apps/web/tsconfig.json`, and the built-ins that
 * `apps/web/features/required-features.ts` requires.
 */
export const BROWSER_TARGET = 'es2025';
