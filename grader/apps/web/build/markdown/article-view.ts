import type { Heading, RenderedMarkdown } from './render-markdown.ts';

/** The view model of `templates/report/article.html.hbs`. */
export interface ArticleView extends Pick<RenderedMarkdown, 'title' | 'html'> {
  /** Selects a layout. `glossary`, `ctx` and `comparisons` have their own. */
  readonly kind: string;
  /** The table of contents. A short article has none. */
  readonly sections: readonly Heading[];
}

export function articleView({ title, html, headings }: RenderedMarkdown, kind: string): ArticleView {
  const sections = headings.filter(({ level }) => level === 2);
  return { title, html, kind, sections: sections.length > 2 ? sections : [] };
}
