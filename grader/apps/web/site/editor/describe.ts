import { html } from '../../viewer/elements.ts';
import type { Description, Span } from '../language/editor-service.ts';
import { withCodeSpans } from '../code-spans.ts';

/** Renders a signature and its documentation as text. `emphasis` is a part of the signature. */
export function renderDescription({ signature, documentation }: Description, emphasis?: Span): HTMLElement {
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
