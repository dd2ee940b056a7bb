import { posix } from 'node:path';
import { escapeText } from '../../support/escape.ts';
import { createParser } from '../../support/markdown.ts';

/** Markdown of a file of the workbook. */
export interface Prose {
  readonly markdown: string;
  /** Where the file lies, as a link from the page: its own links begin there. */
  readonly folder: string;
}

/** Writes HTML for Markdown: `prose` for paragraphs, `words` for a line without links. */
export interface ProseWriter {
  readonly [name: string]: (value: never) => string;
  readonly prose: (text: Prose) => string;
  readonly words: (markdown: string) => string;
}

/** HTML in the Markdown is shown as text, nothing is embedded, and links lead to other files of the workbook only. */
export function proseWriter(): ProseWriter {
  const writer = createParser().disable('image');
  writer.validateLink = (address) => !/^(?:[a-z][a-z\d+.-]*:|[/\\])/i.test(address);
  writer.renderer.rules['link_open'] = (tokens, i, options, env, self) => {
    const token = tokens[i];
    token?.attrSet('href', posix.join(String(env?.['folder']), String(token.attrGet('href'))));
    return self.renderToken(tokens, i, options);
  };
  return {
    prose: ({ markdown, folder }) => writer.render(escapeText(markdown), { folder }),
    words: (markdown) => writer.renderInline(escapeText(markdown), { folder: '' }),
  };
}
