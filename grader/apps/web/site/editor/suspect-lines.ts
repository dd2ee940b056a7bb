import {
  RangeSet,
  StateEffect,
  StateField,
  type EditorState,
  type Extension,
  type Transaction,
} from '@codemirror/state';
import { Decoration, EditorView, gutter, GutterMarker, type DecorationSet } from '@codemirror/view';
import { html } from '../../viewer/elements.ts';
import { withCodeSpans } from '../code-spans.ts';
import { noteBelow } from './notes.ts';

export interface LineMark {
  /** 1-based. */
  readonly line: number;
  readonly message: string;
}

export const setSuspectLines = StateEffect.define<readonly LineMark[]>();

export const lineMarks = StateField.define<readonly LineMark[]>({
  create: () => [],
  update: (marks, transaction) => {
    const given = transaction.effects.findLast((effect) => effect.is(setSuspectLines))?.value;
    if (given) return given.filter(({ line }) => line >= 1 && line <= transaction.newDoc.lines);
    return transaction.docChanged ? marks.flatMap((mark) => followEdit(mark, transaction)) : marks;
  },
});

/** Moves a mark with its line, or drops it if the line's code has changed. Indentation may change. */
function followEdit(mark: LineMark, { startState, newDoc, changes }: Transaction): readonly LineMark[] {
  const { from, to, text } = startState.doc.line(mark.line);
  const start = from + text.length - text.trimStart().length;
  const moved = newDoc.lineAt(changes.mapPos(start, 1));
  const isDeleted = changes.mapPos(start, 1) >= changes.mapPos(to, -1);
  return moved.text.trim() === text.trim() && !isDeleted ? [{ ...mark, line: moved.number }] : [];
}

function renderMessage(message: string): HTMLElement {
  return html('div', { class: 'cm-suspect-message' }, withCodeSpans(message));
}

class SuspectMarker extends GutterMarker {
  override toDOM(): HTMLElement {
    return html('span', { class: 'cm-suspect-mark' }, '▶');
  }
}

const marker = new SuspectMarker();
const highlight = Decoration.line({ class: 'cm-suspect-line' });

function decorate(state: EditorState): DecorationSet {
  const ranges = state.field(lineMarks).flatMap(({ line: number, message }) => {
    const line = state.doc.line(number);
    const notes = message === '' ? [] : [noteBelow(state.doc, line, { text: message, render: renderMessage })];
    return [highlight.range(line.from), ...notes];
  });
  return Decoration.set(ranges, true);
}

/** Highlights the line that a grading has proven faulty, with a mark in the gutter and the message below. */
export const suspectLines: Extension = [
  lineMarks,
  EditorView.decorations.compute([lineMarks], decorate),
  gutter({
    class: 'cm-suspect-gutter',
    markers: ({ state }) => {
      const lines = new Set(state.field(lineMarks).map(({ line }) => line));
      return RangeSet.of(
        [...lines].map((line) => marker.range(state.doc.line(line).from)),
        true,
      );
    },
  }),
];
