import { ts } from 'ts-morph';

/** Inserts `console.log(name, ...parameters)` at the top of every function that has a block as its body. */
export function withPrints(source: string): string {
  const file = ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest, true);
  const insertions: { readonly at: number; readonly text: string }[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isFunctionLike(node) && 'body' in node && node.body && ts.isBlock(node.body)) {
      const values = node.parameters.flatMap(({ name }) => boundNames(name));
      const label = JSON.stringify(node.name?.getText() ?? 'anonymous');
      insertions.push({ at: node.body.getStart() + 1, text: ` console.log(${[label, ...values].join(', ')});` });
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return insertions
    .toSorted((a, b) => b.at - a.at)
    .reduce((code, { at, text }) => code.slice(0, at) + text + code.slice(at), source);
}

function boundNames(name: ts.BindingName): string[] {
  if (ts.isIdentifier(name)) return [name.text];
  return name.elements.flatMap((element) => (ts.isBindingElement(element) ? boundNames(element.name) : []));
}
