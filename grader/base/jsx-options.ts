/** The esbuild options for the pages' components. An installed package can't rely on its `tsconfig.json` for them. */
export const JSX_OPTIONS = { jsx: 'automatic', jsxImportSource: 'preact' } as const;
