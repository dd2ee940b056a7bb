import { renderTemplate } from '../../../../learning/report/html/page.ts';
import type { SiteSource } from './site-source.ts';

/** Renders `templates/site/<name>.html.hbs`. Partials are named by their path in `templates`. */
export function renderSiteTemplate(
  { root }: SiteSource,
  name: string,
  view: object,
  partials: Readonly<Record<string, string>> = {},
): Promise<string> {
  return renderTemplate({ template: `site/${name}.html.hbs`, partials, helpers: {}, view }, root);
}
