// Creates all of the editor's widgets. CodeMirror finds out what was typed by reading the page, so a widget in the
// wrong place changes the learner's code. Add a new kind here, and to `editor-input.slow.test.ts`.

import type { Line, Range, Text } from '@codemirror/state';
import { Decoration, WidgetType } from '@codemirror/view';

export interface Note {
  readonly text: string;
  readonly render: (text: string) => HTMLElement;
}

/** Shows a note after a line's code. A click on it puts the cursor at the end of the line. */
export function noteBeside(line: Line, note: Note): Range<Decoration> {
  return Decoration.widget({ widget: new InlineNoteWidget(note), side: 1 }).range(line.to);
}

/**
 * Shows a note below a line, by attaching it to the start of the next line. A block at the end of a line would own the
 * line break. CodeMirror 6.44 skips such a break when it reads the page, so typing would join the two lines.
 */
export function noteBelow(doc: Text, line: Line, note: Note): Range<Decoration> {
  const widget = new NoteWidget(note);
  return line.number < doc.lines
    ? Decoration.widget({ widget, block: true, side: -1 }).range(line.to + 1)
    : Decoration.widget({ widget, block: true, side: 1 }).range(line.to);
}

/** It is drawn again only if `text` or `render` changes. */
class NoteWidget extends WidgetType {
  readonly note: Note;

  constructor(note: Note) {
    super();
    this.note = note;
  }

  override eq({ note }: NoteWidget): boolean {
    return note.text === this.note.text && note.render === this.note.render;
  }

  override toDOM(): HTMLElement {
    return this.note.render(this.note.text);
  }
}

class InlineNoteWidget extends NoteWidget {
  /** Otherwise a click would put the browser's cursor inside the note, where typing has no effect. A link is left alone. */
  override ignoreEvent({ target }: Event): boolean {
    return target instanceof HTMLButtonElement;
  }
}
