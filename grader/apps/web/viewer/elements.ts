// Preact draws only the cluster, the quiz and the search. Other panels use templates or these helpers, because with
// Preact their code is longer and their pages load more before they start.

type Attributes = Readonly<Record<string, string | number | undefined>>;
type Content = string | Node | readonly (string | Node)[];

const CODE_ELEMENTS: ReadonlySet<string> = new Set(['code', 'kbd', 'pre']);

/** Creates an HTML element. Strings become text nodes and are never parsed as markup. Code is not translated. */
export function html<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  attributes: Attributes = {},
  content: Content = [],
): HTMLElementTagNameMap[Name] {
  const translate = CODE_ELEMENTS.has(name) ? 'no' : undefined;
  const element = document.createElement(name);
  const allAttributes: Attributes = { translate, ...attributes };
  for (const [key, value] of Object.entries(allAttributes))
    if (value !== undefined) element.setAttribute(key, String(value));
  element.append(...(typeof content === 'string' || content instanceof Node ? [content] : content));
  return element;
}

export function htmlButton(content: Content, onClick: () => void, attributes: Attributes = {}): HTMLButtonElement {
  const button = html('button', { type: 'button', ...attributes }, content);
  button.addEventListener('click', onClick);
  return button;
}
