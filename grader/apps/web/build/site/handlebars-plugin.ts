import { readFile } from 'node:fs/promises';
import type { Plugin } from 'esbuild';
import handlebars from 'handlebars';
import { TEMPLATE_OPTIONS } from '../../../../learning/report/html/template-options.ts';

/** Imports a template as a function. It is compiled here, because the pages' security policy forbids `eval`. */
export const handlebarsPlugin: Plugin = {
  name: 'handlebars',
  setup: (build) => {
    build.onLoad({ filter: /\.hbs$/ }, async ({ path }) => {
      const code = handlebars.precompile(await readFile(path, 'utf8'), TEMPLATE_OPTIONS) as string;
      return { contents: `import runtime from 'handlebars/runtime.js';\nexport default runtime.template(${code});` };
    });
  },
};
