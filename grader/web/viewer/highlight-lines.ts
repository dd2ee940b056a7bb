import { typescriptLanguage } from '@codemirror/lang-javascript';
import { classHighlighter, highlightCode } from '@lezer/highlight';
import { html } from './elements.ts';

/** Returns the nodes of each line of TypeScript, with classes such as `tok-keyword`. */
export function highlightLines(text: string): readonly (readonly (string | Node)[])[] {
  const code = text.replaceAll('\r\n', '\n');
  const lines: (string | Node)[][] = [[]];
  highlightCode(
    code,
    typescriptLanguage.parser.parse(code),
    classHighlighter,
    (token, classes) => lines.at(-1)?.push(classes === '' ? token : html('span', { class: classes }, token)),
    () => lines.push([]),
  );
  return lines;
}
