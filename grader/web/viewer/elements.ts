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
  return populate(document.createElement(name), { translate, ...attributes }, content);
}

export function svg<Name extends keyof SVGElementTagNameMap>(
  name: Name,
  attributes: Attributes = {},
  content: Content = [],
): SVGElementTagNameMap[Name] {
  return populate(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, content);
}

function populate<E extends Element>(element: E, attributes: Attributes, content: Content): E {
  for (const [name, value] of Object.entries(attributes))
    if (value !== undefined) element.setAttribute(name, String(value));
  element.append(...(typeof content === 'string' || content instanceof Node ? [content] : content));
  return element;
}
