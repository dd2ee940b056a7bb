import { inlineText } from '../../../../base/markdown/markdown.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import type { Concept, GlossaryEntry } from '../../../study/glossary.ts';
import { citeRuleWithId } from '../../views/failure/rule-text.ts';
import type { ReportOptions } from '../layout/paint.ts';
import { proseLines } from '../layout/prose-lines.ts';
import { padTo, readingWidth, widthOf, wrapAfter } from '../layout/wrap.ts';

const LABEL_WIDTH = 10;

/** Formats full glossary entries. */
export function glossaryLines(entries: readonly Concept[], options: ReportOptions): readonly string[] {
  return entries.flatMap((entry, i) => [...(i === 0 ? [] : ['']), ...entryLines(entry, options)]);
}

function entryLines({ term, also, text, source, tasks, rules }: Concept, options: ReportOptions): readonly string[] {
  const labelled = (label: string, words: string): readonly string[] =>
    wrapAfter(padTo(`  ${label}:`, LABEL_WIDTH), inlineText(words), readingWidth(options.width));
  return [
    options.paint.strong(escapeText(term)),
    ...proseLines(text, options),
    ...(also.length > 0 ? labelled('Also', also.join(', ')) : []),
    ...rules.flatMap((rule) => labelled('Rule', citeRuleWithId(rule))),
    ...labelled('Source', source),
    ...(tasks.length > 0 ? labelled('Tasks', tasks.map(shortId).join(', ')) : []),
  ];
}

/** Lists the glossary's terms in columns. */
export function glossaryListLines(
  entries: readonly GlossaryEntry[],
  { width, paint }: ReportOptions,
): readonly string[] {
  const terms = entries.map(({ term }) => escapeText(term));
  const column = Math.max(...terms.map(widthOf)) + 2;
  const columns = Math.max(1, Math.floor((readingWidth(width) - 2) / column));
  const rows = Math.ceil(terms.length / columns);
  const lines = Array.from({ length: rows }, (_, row) => {
    const cells = Array.from({ length: columns }, (__, i) => terms[i * rows + row] ?? '');
    return `  ${cells.map((term) => padTo(term, column)).join('')}`.trimEnd();
  });
  return [`${paint.strong(plural(terms.length, 'concept'))}. To look one up: npx grade concepts quorum`, '', ...lines];
}
