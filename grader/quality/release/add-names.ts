import { isSeq, parseDocument } from 'yaml';

/** Adds the entries of `current` that a YAML document lacks. Keeps its comments, and never removes or changes an entry. */
export function addNames(yaml: string, current: object): string {
  const document = parseDocument(yaml);
  const add = (path: readonly string[], value: unknown): void => {
    if (Array.isArray(value)) {
      const listed = document.getIn(path);
      const known = isSeq(listed) ? listed.toJSON() : [];
      if (!listed) document.setIn(path, document.createNode([], { flow: true }));
      for (const name of new Set(value)) if (!known.includes(name)) document.addIn(path, name);
    } else if (typeof value === 'object' && value !== null) {
      for (const [key, child] of Object.entries(value)) add([...path, key], child);
    } else if (!document.hasIn(path)) {
      document.setIn(path, value);
    }
  };
  add([], current);
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}
