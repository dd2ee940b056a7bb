/**
 * esbuild's target for the grader's browser code. It matches `lib` in `apps/web/tsconfig.json`, and the built-ins that
 * `apps/web/features/browser-support.ts` requires.
 */
export const BROWSER_TARGET = 'es2025';

/** The esbuild options for the pages' components. An installed package can't rely on its `tsconfig.json` for them. */
export const JSX_OPTIONS = { jsx: 'automatic', jsxImportSource: 'preact' } as const;
