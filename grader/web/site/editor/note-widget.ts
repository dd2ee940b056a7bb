import { WidgetType } from '@codemirror/view';

type RenderNote = (text: string) => HTMLElement;

/** Text beside or below a line of code. It is drawn again only if `text` or `render` changes. */
export class NoteWidget extends WidgetType {
  readonly text: string;
  readonly render: RenderNote;

  constructor(text: string, render: RenderNote) {
    super();
    this.text = text;
    this.render = render;
  }

  override eq(other: NoteWidget): boolean {
    return other.text === this.text && other.render === this.render;
  }

  override toDOM(): HTMLElement {
    return this.render(this.text);
  }
}
