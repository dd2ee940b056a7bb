import { ts } from 'ts-morph';

/** Code without comments. */
export interface BareCode {
  readonly code: string;
  readonly tokens: readonly string[];
}

const LINE_BREAK = /[\n\u2028\u2029]/;

/** Removes the comments, and keeps the layout. It takes a parser to tell them from strings and regular expressions. */
export function stripComments(source: string): BareCode {
  const file = ts.createSourceFile('file.ts', source.replaceAll(/\r\n?/g, '\n'), ts.ScriptTarget.Latest);
  const tokens: string[] = [];
  let [code, end] = ['', 0];
  const visit = (node: ts.Node): void => {
    if (ts.isJSDoc(node) || node.kind === ts.SyntaxKind.EndOfFileToken) return;
    if (!ts.isToken(node)) return node.getChildren(file).forEach(visit);
    const text = node.getText(file);
    if (code !== '') code += spaceFor(file.text.slice(end, node.getStart(file)));
    tokens.push(text);
    [code, end] = [code + text, node.end];
  };
  visit(file);
  return { code: `${code}\n`, tokens };
}

/** A line break must stay, even inside a comment, because it can end a statement. */
function spaceFor(gap: string): string {
  const [, ...lines] = gap.split(LINE_BREAK);
  if (lines.length === 0) return gap && ' ';
  const hasBlankLine = lines.slice(0, -1).some((line) => line.trim() === '');
  return (hasBlankLine ? '\n\n' : '\n') + (/^[ \t]*/.exec(lines.at(-1) ?? '')?.[0] ?? '');
}
