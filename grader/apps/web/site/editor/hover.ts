import type { Extension } from '@codemirror/state';
import {
  activateHover,
  closeHoverTooltips,
  EditorView,
  hasHoverTooltips,
  hoverTooltip,
  keymap,
  type Tooltip,
} from '@codemirror/view';
import { askWorker } from '../language/connection.ts';
import type { Description, Span } from '../language/editor-service.ts';
import { renderDescription } from './describe.ts';

/** Describes the name under the pointer. Ctrl-K, then Ctrl-I describes the one at the cursor, as in VS Code. */
export function hover(path: string): Extension {
  // CodeMirror drops an asynchronous tooltip on any update, so the keyboard's is fetched before it is opened.
  let fetched: Tooltip | undefined;

  const describe = async (view: EditorView, position: number): Promise<(Description & Span) | undefined> => {
    const { doc } = view.state;
    const file = { path, source: doc.toString() };
    const found = await askWorker(file.source, (worker) => worker.hover(file, position)).catch(() => undefined);
    return view.state.doc === doc ? found : undefined;
  };

  const describeAtCursor = (view: EditorView): boolean => {
    const { head } = view.state.selection.main;
    void describe(view, head).then((found) => {
      if (!found) return;
      fetched = tooltipOf(found);
      activateHover(view, head, 1, { until: ({ selection }) => selection !== undefined });
      fetched = undefined;
      view.dispatch({ effects: EditorView.announce.of(`${found.signature}. ${found.documentation}`) });
    });
    return true;
  };

  return [
    hoverTooltip(
      (view, position) => fetched ?? describe(view, position).then((found) => (found ? tooltipOf(found) : null)),
      { hideOnChange: true },
    ),
    EditorView.domEventObservers({
      blur: ({ relatedTarget }, view) => {
        if (!view.dom.contains(relatedTarget as Node | null)) close(view);
      },
    }),
    keymap.of([
      { key: 'Mod-k Mod-i', run: describeAtCursor },
      { key: 'Escape', run: close },
    ]),
  ];
}

function tooltipOf(found: Description & Span): Tooltip {
  return { pos: found.from, end: found.to, create: () => ({ dom: renderDescription(found) }) };
}

function close(view: EditorView): boolean {
  if (hasHoverTooltips(view.state)) view.dispatch({ effects: closeHoverTooltips });
  return false;
}
