import { StateEffect, StateField, type Extension } from '@codemirror/state';
import { EditorView, keymap, showTooltip, type Tooltip, type ViewUpdate } from '@codemirror/view';
import { askWorker } from '../language/connection.ts';
import { renderDescription } from './describe.ts';

const setHelp = StateEffect.define<Tooltip | null>();

const help = StateField.define<Tooltip | null>({
  create: () => null,
  update: (tooltip, { effects, changes }) => {
    const effect = effects.find((one) => one.is(setHelp));
    if (effect) return effect.value;
    return tooltip && { ...tooltip, pos: changes.mapPos(tooltip.pos) };
  },
  provide: (field) => showTooltip.from(field),
});

/** Shows a function's parameters from when `(` or `,` is typed until the cursor leaves the call or the line. */
export function callHelp(path: string): Extension {
  let requests = 0;
  let isWanted = false;

  const close = (view: EditorView): boolean => {
    requests++;
    isWanted = false;
    if (view.state.field(help)) view.dispatch({ effects: setHelp.of(null) });
    return false;
  };

  const refresh = async (view: EditorView): Promise<void> => {
    const request = ++requests;
    const file = { path, source: view.state.doc.toString() };
    const pos = view.state.selection.main.head;
    const found = await askWorker(file.source, async (worker) =>
      request === requests ? worker.callHelp(file, pos) : undefined,
    ).catch(() => undefined);
    if (request !== requests) return;
    if (!found) return void close(view);
    const dom = renderDescription(found, found.parameter);
    view.dispatch({ effects: setHelp.of({ pos, above: true, create: () => ({ dom }) }) });
  };

  return [
    help,
    keymap.of([{ key: 'Escape', run: close }]),
    EditorView.updateListener.of((update) => {
      const { view, docChanged, selectionSet, focusChanged } = update;
      if (startsArgument(update)) isWanted = true;
      else if (focusChanged || changesLine(update)) close(view);
      if (isWanted && (docChanged || selectionSet)) void refresh(view);
    }),
  ];
}

function startsArgument({ transactions, state }: ViewUpdate): boolean {
  const { head } = state.selection.main;
  return transactions.some((one) => one.isUserEvent('input.type')) && /[(,]/.test(state.sliceDoc(head - 1, head));
}

function changesLine({ startState, state }: ViewUpdate): boolean {
  const [before, after] = [startState, state].map(({ doc, selection }) => doc.lineAt(selection.main.head).number);
  return before !== after;
}
