import type { AnyNode } from 'acorn';
import { ASSIGNMENT_TARGET } from '../../harness/localize/lines/probes.ts';

/** Returns the fields of an object literal that gives a probe around `expression` the values that it could use instead. */
export function scopeFields(expression: AnyNode, parent: AnyNode, ancestors: readonly AnyNode[]): readonly string[] {
  const target = parent.type === 'AssignmentExpression' ? fieldPathOf(parent.left) : undefined;
  return [...visibleVariables(expression, ancestors), ...(target ? [`${ASSIGNMENT_TARGET}: ${target}`] : [])];
}

/** Returns the text of an access such as `state.matchIndex[from]`, if reading it again calls no function. */
export function fieldPathOf(node: AnyNode): string | undefined {
  if (node.type !== 'MemberExpression' || node.property.type !== 'Identifier') return undefined;
  const owner = node.object.type === 'Identifier' ? node.object.name : fieldPathOf(node.object);
  return owner && (node.computed ? `${owner}[${node.property.name}]` : `${owner}.${node.property.name}`);
}

/** Returns the parameters and local variables that are declared before `node` and in scope there, innermost first. */
function visibleVariables(node: AnyNode, ancestors: readonly AnyNode[]): readonly string[] {
  const names = ancestors
    .toReversed()
    .flatMap(declarationsOf)
    .filter(({ end }) => end <= node.start)
    .flatMap(boundNames);
  return [...new Set(names)];
}

/** Lists the parameters and declarations of a scope. A module's own variables are left out. */
function declarationsOf(scope: AnyNode): readonly AnyNode[] {
  if ('params' in scope) return scope.params;
  if (scope.type === 'ForStatement') return scope.init ? [scope.init] : [];
  if (scope.type === 'ForOfStatement' || scope.type === 'ForInStatement') return [scope.left];
  return scope.type === 'BlockStatement' ? scope.body : [];
}

function boundNames(node: AnyNode | null): readonly string[] {
  switch (node?.type) {
    case 'VariableDeclaration':
      return node.declarations.flatMap(({ id }) => boundNames(id));
    case 'Identifier':
      return [node.name];
    case 'ObjectPattern':
      return node.properties.flatMap((one) => boundNames(one.type === 'Property' ? one.value : one));
    case 'ArrayPattern':
      return node.elements.flatMap(boundNames);
    case 'AssignmentPattern':
      return boundNames(node.left);
    case 'RestElement':
      return boundNames(node.argument);
    default:
      return [];
  }
}
