import { classHighlighter, highlightCode } from '@lezer/highlight';
import { parser } from '@lezer/javascript';
import handlebars from 'handlebars';

const typescript = parser.configure({ dialect: 'ts' });

/** Returns TypeScript as HTML, with classes such as `tok-keyword`. */
export function highlightTypeScript(code: string): string {
  let html = '';
  highlightCode(
    code,
    typescript.parse(code),
    classHighlighter,
    (text, classes) => {
      const escaped = handlebars.escapeExpression(text);
      html += classes === '' ? escaped : `<span class="${classes}">${escaped}</span>`;
    },
    () => (html += '\n'),
  );
  return html;
}
