import { SaxesParser } from 'saxes';

export interface XmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly XmlElement[];
  readonly text: string;
}

/** Parses XML 1.0 strictly. Throws if the document isn't well formed. */
export function readXml(document: string): XmlElement {
  interface MutableElement extends XmlElement {
    readonly children: MutableElement[];
    text: string;
  }
  const top: MutableElement = { name: '', attributes: {}, children: [], text: '' };
  const stack = [top];
  const parser = new SaxesParser();
  parser.on('error', (error) => {
    throw error;
  });
  parser.on('opentag', ({ name, attributes }) => {
    const element: MutableElement = { name, attributes, children: [], text: '' };
    stack.at(-1)?.children.push(element);
    stack.push(element);
  });
  parser.on('closetag', () => void stack.pop());
  parser.on('text', (text) => {
    const element = stack.at(-1);
    if (element) element.text += text;
  });
  parser.write(document).close();
  const [root] = top.children;
  if (!root) throw new Error('There is no element.');
  return root;
}
