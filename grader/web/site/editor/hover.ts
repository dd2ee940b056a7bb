import type { Extension } from '@codemirror/state';
import {
  activateHover,
  closeHoverTooltips,
  EditorView,
  hasHoverTooltips,
  hoverTooltip,
  keymap,
} from '@codemirror/view';
import { askWorker } from '../language/connection.ts';
import { renderDescription } from './describe.ts';

/** Describes the name under the pointer. Ctrl-K, then Ctrl-I describes the one at the cursor, as in VS Code. */
export function hover(path: string): Extension {
  return [
    hoverTooltip(
      async (view, position) => {
        const source = view.state.doc.toString();
        const found = await askWorker((worker) => worker.hover({ path, source }, position)).catch(() => undefined);
        if (!found || view.state.doc.toString() !== source) return null;
        view.dispatch({ effects: EditorView.announce.of(`${found.signature}. ${found.documentation}`) });
        return { pos: found.from, end: found.to, create: () => ({ dom: renderDescription(found) }) };
      },
      { hideOnChange: true },
    ),
    keymap.of([
      { key: 'Mod-k Mod-i', run: describeAtCursor },
      { key: 'Escape', run: close },
    ]),
  ];
}

function describeAtCursor(view: EditorView): boolean {
  activateHover(view, view.state.selection.main.head, 1, { until: ({ selection }) => selection !== undefined });
  return true;
}

function close(view: EditorView): boolean {
  if (hasHoverTooltips(view.state)) view.dispatch({ effects: closeHoverTooltips });
  return false;
}
