import { diffArrays } from 'diff';
import { ts } from 'ts-morph';
import type { Edit, Mutant } from '../../../grading/workbook/mutant-types.ts';
import { REFERENCE } from '../../../grading/workbook/solutions.ts';
import { applyMutant } from '../mutant.ts';
import { fits } from '../mutate-design.ts';

export type DerivedEdits = Pick<Mutant, 'design' | 'edits'>;

/** Edits that quote more of a design, or over half of it, would break with most updates of it. */
const QUOTED_LINES_MAX = 4;

/**
 * Returns the edits that turn the closest design into the source without its comments. If no design is within a few
 * lines of it, the one edit replaces the whole file, and so depends on no design. `designs` has their texts by name.
 */
export async function deriveEdits(source: string, designs: ReadonlyMap<string, string>): Promise<DerivedEdits> {
  const wrong = stripComments(source);
  const candidates = [...designs]
    .map(([design, text]) => ({ design, text, edits: differingLines(stripComments(text), wrong) }))
    .map((one) => ({ ...one, size: one.edits.flatMap(({ find }) => find.split('\n')).length }))
    .filter(({ text, size }) => size <= Math.min(QUOTED_LINES_MAX, text.split('\n').length / 2))
    .filter(({ edits }) => edits.every(({ find }) => find !== ''))
    .sort((a, b) => a.size - b.size);
  for (const { design, text, edits } of candidates) {
    const mutated = await applyMutant(text, { about: design, edits });
    if ('code' in mutated && isSameCode(stripComments(mutated.code), wrong) && (await fits(mutated)))
      return { ...(design !== REFERENCE && { design }), edits };
  }
  return { edits: [{ find: '', replace: wrong.code }] };
}

/** Returns an edit for each run of lines that differ. An insertion quotes the line before it. */
function differingLines(design: BareCode, wrong: BareCode): readonly Edit[] {
  const linesOf = ({ code }: BareCode): string[] => code.split('\n').filter((line) => line.trim() !== '');
  const changes = diffArrays(linesOf(design), linesOf(wrong), { comparator: (a, b) => a.trim() === b.trim() });
  return changes.flatMap(({ added, removed, value }, i): readonly Edit[] => {
    const [previous, next] = [changes[i - 1], changes[i + 1]];
    const text = value.join('\n').trim();
    if (removed) return [{ find: text, replace: next?.added ? next.value.join('\n').trim() : '' }];
    if (!added || previous?.removed) return [];
    const anchor = previous?.value.at(-1) ?? '';
    return [{ find: anchor.trim(), replace: [anchor, ...value].join('\n').trim() }];
  });
}

function isSameCode(one: BareCode, other: BareCode): boolean {
  return one.tokens.length === other.tokens.length && one.tokens.every((token, i) => token === other.tokens[i]);
}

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
