import { typescriptLanguage } from '@codemirror/lang-javascript';
import { classHighlighter, highlightCode } from '@lezer/highlight';
import handlebars from 'handlebars';

/** Returns TypeScript as HTML, with classes such as `tok-keyword`. */
export function highlightTypeScript(code: string): string {
  let html = '';
  highlightCode(
    code,
    typescriptLanguage.parser.parse(code),
    classHighlighter,
    (text, classes) => {
      const escaped = handlebars.escapeExpression(text);
      html += classes === '' ? escaped : `<span class="${classes}">${escaped}</span>`;
    },
    () => (html += '\n'),
  );
  return html;
}
