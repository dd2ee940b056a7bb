import { ts } from 'ts-morph';
import { unwrap, type TypedFile } from '../value-sources.ts';
import { collectionOf } from './collections.ts';
import { textOf, type LintWarning } from './warning.ts';

/** The methods that return a changed copy, and that can be mistaken for methods that change their receiver. */
const COPYING_METHODS = {
  array: /^(concat|slice|toReversed|toSorted|toSpliced|with)$/,
  Set: /^(difference|intersection|symmetricDifference|union)$/,
};

/** Finds statements such as `votes.union(more);`, which have no effect. */
export function findDiscardedCopies(file: TypedFile): readonly LintWarning[] {
  return file.nodes.filter(ts.isExpressionStatement).flatMap(({ expression }) => {
    const node = unwrap(expression);
    if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return [];
    const { expression: receiver, name } = node.expression;
    const kind = collectionOf(receiver, file);
    if (kind === undefined || kind === 'Map' || !COPYING_METHODS[kind].test(name.text)) return [];
    const original = textOf(unwrap(receiver), 'the original');
    return {
      node,
      message: `\`${name.text}\` returns a new ${kind} and leaves ${original} unchanged. Assign or return its result.`,
    };
  });
}
