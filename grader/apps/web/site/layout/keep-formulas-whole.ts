import { splitAtFormulas } from '../../../../base/text/formulas.ts';
import { html } from '../../viewer/elements.ts';

/** Marks the short formulas in an element's prose, as the build does in Markdown. Not for elements that Preact draws. */
export function keepFormulasWhole(root: HTMLElement): void {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const texts: Text[] = [];
  while (walker.nextNode()) texts.push(walker.currentNode as Text);
  for (const text of texts) {
    const parts = splitAtFormulas(text.data);
    if (parts.length === 1 || text.parentElement?.closest('pre, code, svg, .formula')) continue;
    const marked = parts.map((part, i) => (i % 2 === 1 ? html('span', { class: 'formula' }, part) : part));
    // One element, so that a flex or grid parent still has one item.
    text.replaceWith(html('span', { class: 'with-formulas' }, marked));
  }
}
