import { escapeText } from '../../../base/text/escape.ts';
import { createParser } from '../../../base/markdown/markdown.ts';
import type { FileLinker } from './file-links.ts';

/** Markdown from a workbook file. */
export interface Prose {
  readonly markdown: string;
  /** The file, relative to the workbook. Links in the Markdown resolve against it. */
  readonly file: string;
}

/** Template helpers that render Markdown as HTML: `prose` for paragraphs, `words` for a single line. */
export interface ProseHelpers {
  readonly [name: string]: (value: never) => string;
  readonly prose: (text: Prose) => string;
  readonly words: (text: Prose | string) => string;
}

/** Creates the helpers. They escape raw HTML, embed no images and allow only relative links. */
export function createProseHelpers(linkTo: FileLinker): ProseHelpers {
  const parser = createParser().disable('image');
  parser.validateLink = (address) => !/^(?:[a-z][a-z\d+.-]*:|[/\\])/i.test(address);
  parser.renderer.rules['link_open'] = (tokens, i, options, env, self) => {
    const link = linkTo(String(tokens[i]?.attrGet('href')), String(env?.['file']));
    const close = tokens.slice(i).find(({ type }) => type === 'link_close');
    if (close) close.hidden = link === null;
    if (link === null) return '';
    tokens[i]?.attrSet('href', link);
    return self.renderToken(tokens, i, options);
  };
  return {
    prose: ({ markdown, file }) => parser.render(escapeText(markdown), { file }),
    words: (text) => {
      const { markdown, file } = typeof text === 'string' ? { markdown: text, file: '' } : text;
      return parser.renderInline(escapeText(markdown), { file });
    },
  };
}
