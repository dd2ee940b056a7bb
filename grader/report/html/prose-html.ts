import { posix } from 'node:path';
import { escapeText } from '../../support/escape.ts';
import { createParser } from '../../support/markdown.ts';

/** Markdown from a workbook file. */
export interface Prose {
  readonly markdown: string;
  /** The file's folder, relative to the page. Links in the Markdown resolve against it. */
  readonly folder: string;
}

/** Template helpers that render Markdown as HTML: `prose` for paragraphs, `words` for a single line. */
export interface ProseHelpers {
  readonly [name: string]: (value: never) => string;
  readonly prose: (text: Prose) => string;
  readonly words: (markdown: string) => string;
}

/** Creates the helpers. They escape raw HTML, embed no images and allow only relative links. */
export function createProseHelpers(): ProseHelpers {
  const parser = createParser().disable('image');
  parser.validateLink = (address) => !/^(?:[a-z][a-z\d+.-]*:|[/\\])/i.test(address);
  parser.renderer.rules['link_open'] = (tokens, i, options, env, self) => {
    const token = tokens[i];
    token?.attrSet('href', posix.join(String(env?.['folder']), String(token.attrGet('href'))));
    return self.renderToken(tokens, i, options);
  };
  return {
    prose: ({ markdown, folder }) => parser.render(escapeText(markdown), { folder }),
    words: (markdown) => parser.renderInline(escapeText(markdown), { folder: '' }),
  };
}
