import { classHighlighter, highlightCode } from '@lezer/highlight';
import { parser } from '@lezer/javascript';
import { html } from './elements.ts';

// A hand-out uses this for `grade play`, and doesn't install CodeMirror.
const typescriptParser = parser.configure({ dialect: 'ts' });

/** Returns the nodes of each line of TypeScript, with classes such as `tok-keyword`. */
export function highlightLines(text: string): readonly (readonly (string | Node)[])[] {
  const code = text.replaceAll('\r\n', '\n');
  const lines: (string | Node)[][] = [[]];
  highlightCode(
    code,
    typescriptParser.parse(code),
    classHighlighter,
    (token, classes) => lines.at(-1)?.push(classes === '' ? token : html('span', { class: classes }, token)),
    () => lines.push([]),
  );
  return lines;
}
