import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { StateEffect, StateField, type Extension } from '@codemirror/state';
import {
  activateHover,
  closeHoverTooltips,
  EditorView,
  hasHoverTooltips,
  hoverTooltip,
  keymap,
  showTooltip,
  type Tooltip,
  type ViewUpdate,
} from '@codemirror/view';
import { html } from '../../viewer/elements.ts';
import { withCodeSpans } from '../code-spans.ts';
import { askWorker } from '../language/connection.ts';
import type { Description, Span } from '../language/editor-service.ts';

/** The start of a name, or a place where only a few things can follow: a dot or an opening quote. */
const TRIGGER = /(?<![\w$])[A-Za-z_$][\w$]*$|\.$|(?<=[\s([])['"]$/;

/** Offers TypeScript's completions while the learner types, and on Ctrl-Space. */
export function completion(path: string): Extension {
  return autocompletion({ icons: false, override: [(context) => complete(path, context).catch(() => null)] });
}

async function complete(path: string, context: CompletionContext): Promise<CompletionResult | null> {
  if (!context.explicit && !context.matchBefore(TRIGGER)) return null;
  const { pos, state } = context;
  const file = { path, source: state.doc.toString() };
  const found = await askWorker(file.source, async (worker) =>
    context.aborted ? undefined : worker.completions(file, pos),
  );
  if (!found) return null;
  const describe = async (name: string): Promise<HTMLElement | null> => {
    const description = await askWorker(file.source, (worker) => worker.describeCompletion(file, pos, name)).catch(
      () => undefined,
    );
    return description ? renderDescription(description) : null;
  };
  return {
    from: found.from,
    options: found.entries.map(({ name, rank }) => ({ label: name, boost: -rank, info: () => describe(name) })),
    validFor: /^[\w$]*$/,
  };
}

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

/** Renders a signature and its documentation as text. `emphasis` is a part of the signature. */
function renderDescription({ signature, documentation }: Description, emphasis?: Span): HTMLElement {
  const code = emphasis
    ? [
        signature.slice(0, emphasis.from),
        html('strong', {}, signature.slice(emphasis.from, emphasis.to)),
        signature.slice(emphasis.to),
      ]
    : signature;
  const paragraphs = documentation.split(/\n\s*\n/).filter((text) => text !== '');
  return html('div', { class: 'cm-description', tabindex: 0 }, [
    html('div', { class: 'cm-signature' }, code),
    ...paragraphs.map((text) => html('p', { translate: 'yes' }, withCodeSpans(text))),
  ]);
}
