import type { Extension, Text } from '@codemirror/state';
import { Decoration, EditorView, showPanel, type DecorationSet } from '@codemirror/view';
import { spansLine } from '../../../../explain/recorder/statements.ts';
import type { OriginView } from '../../../../learning/report/views/failure/origin-view.ts';
import type { PathView } from '../../../../learning/report/views/failure/path-view.ts';
import { html } from '../../viewer/elements.ts';
import { noteBeside } from './notes.ts';
import { shownRows, shownValues, type Excerpt, type ShownValues } from './shown-values.ts';
import { titlePanel } from './values-title.ts';

/** A line that ran repeatedly shows its last few executions. */
const NOTES_PER_LINE_MAX = 3;

/** An origin's button has the data attributes of the Result pane's, so one listener serves both. */
function renderNotes(notes: readonly (readonly (string | Node)[])[], origins: readonly OriginView[]): HTMLElement {
  const linked = origins.map(({ lead, write, line, anchor }) => {
    if (write === '') return [lead];
    const link = { 'type': 'button', 'class': 'origin-link', 'data-line': String(line), 'data-anchor': anchor ?? '' };
    return [lead, html('button', link, write)];
  });
  const lines = [...notes, ...linked].flatMap((parts, i) => [i === 0 ? '← ' : '\n← ', ...parts]);
  return html('span', { class: 'cm-path-note' }, lines);
}

const dimmed = Decoration.line({ class: 'cm-path-skipped' });
const executed = Decoration.line({ class: 'cm-path-line' });
const listed = Decoration.line({ class: 'cm-excerpt-line' });

function decoratePath(values: ShownValues, doc: Text): DecorationSet {
  const rows = shownRows(values);
  if (rows.length === 0) return Decoration.none;
  const ranges = Array.from({ length: doc.lines }, (_, i) => doc.line(i + 1)).flatMap((line) => {
    const { number, from } = line;
    if (!rows.some((row) => spansLine(row, number))) return [dimmed.range(from)];
    // A long statement's values stand at its end.
    const own = rows.filter(({ lastLine }) => lastLine === number);
    const notes = [...new Set(own.flatMap(({ note }) => (note === '' ? [] : note)))].slice(-NOTES_PER_LINE_MAX);
    const origins = own.flatMap((row) => row.origins).slice(-NOTES_PER_LINE_MAX);
    const render = (): HTMLElement =>
      renderNotes(
        notes.map((note) => [note]),
        origins,
      );
    const hasNotes = notes.length + origins.length > 0;
    return [executed.range(from), ...(hasNotes ? [noteBeside(line, { text: notes.join(), render })] : [])];
  });
  return Decoration.set(ranges, true);
}

/** Puts the excerpt's values beside its lines. The other lines stay as they are: they may have run. */
function decorateExcerpt({ parts }: Excerpt, doc: Text): DecorationSet {
  const lines = parts
    .flatMap(({ rows }) => rows)
    .filter(({ lastLine }) => lastLine <= doc.lines)
    .map(({ line }) => listed.range(doc.line(line).from));
  const notes = excerptNotes(parts)
    .filter(({ line }) => line <= doc.lines)
    .map(({ line, caption, values, origins }) => {
      const label = caption === '' ? [] : [html('span', { class: 'cm-excerpt-caption' }, `${caption}: `)];
      const render = (): HTMLElement => renderNotes(caption + values === '' ? [] : [[...label, values]], origins);
      return noteBeside(doc.line(line), { text: values, render });
    });
  return Decoration.set([...lines, ...notes], true);
}

/** Shows a failure's excerpt, or one call's path: values beside the lines that ran, and the other lines dimmed. */
export const executedLines: Extension = [
  shownValues,
  EditorView.decorations.compute([shownValues], (state) => {
    const values = state.field(shownValues);
    const { excerpt, shown } = values;
    if (shown === 'excerpt') return excerpt ? decorateExcerpt(excerpt, state.doc) : Decoration.none;
    return decoratePath(values, state.doc);
  }),
  showPanel.from(shownValues, ({ shown }) => shown && titlePanel),
];

export interface ExcerptNote {
  readonly line: number;
  /** Names a further listing at its first note, or says when the function continued. Often empty. */
  readonly caption: string;
  readonly values: string;
  readonly origins: readonly OriginView[];
}

/** Lists the notes of an excerpt's listings. The title bar names the first of those. */
export function excerptNotes(listings: readonly PathView[]): readonly ExcerptNote[] {
  return listings.flatMap(({ title, rows }, position) => {
    const noted = rows.filter(({ note, origins }) => note !== '' || origins.length > 0);
    return noted.map(({ lastLine, note, origins, resumption }, i) => {
      const parts = [position > 0 && i === 0 && title, resumption !== noted[i - 1]?.resumption && resumption];
      return { line: lastLine, caption: parts.filter(Boolean).join('; '), values: note, origins };
    });
  });
}
