import type { AnyNode, Program } from 'acorn';
import { full } from 'acorn-walk';

const MUTATING_METHOD = /^(push|pop|shift|unshift|splice|sort|reverse|fill|add|delete|clear)$/;

/**
 * Whether a module has only functions and constants, so that concurrent runs can share it. False when in doubt. A change
 * to an object through another name goes unnoticed, so this protects results from accidents only.
 */
export function isStateless(program: Program | null): boolean {
  if (!program?.body.every(isConstant)) return false;
  const assigned = new Set<string>();
  full(program, (node) => {
    if (node.type === 'AssignmentExpression') addTargets(node.left, assigned);
    if (node.type === 'UpdateExpression') addTargets(node.argument, assigned);
    if (node.type === 'MemberExpression' && MUTATING_METHOD.test(nameOf(node.property))) addTargets(node, assigned);
  });
  const declared = new Set<string>();
  for (const statement of program.body) {
    if (statement.type === 'FunctionDeclaration') declared.add(statement.id.name);
    if (statement.type === 'VariableDeclaration') for (const { id } of statement.declarations) addTargets(id, declared);
  }
  return ![...declared].some((name) => assigned.has(name));
}

function nameOf(node: AnyNode): string {
  return node.type === 'Identifier' ? node.name : '';
}

function addTargets(target: AnyNode, names: Set<string>): void {
  if (target.type === 'MemberExpression') addTargets(target.object, names);
  else if (target.type === 'Identifier' || target.type.endsWith('Pattern'))
    full(target, (node) => node.type === 'Identifier' && names.add(node.name));
}

function isConstant(node: AnyNode | null | undefined): boolean {
  switch (node?.type) {
    case 'VariableDeclaration':
      return node.declarations.every(({ init }) => isConstant(init));
    case 'ExpressionStatement':
      return isConstant(node.expression);
    case 'ExportNamedDeclaration':
      return !node.declaration;
    case 'ObjectExpression':
      return node.properties.length > 0 && node.properties.every((one) => 'value' in one && isConstant(one.value));
    case 'ArrayExpression':
      return node.elements.length > 0 && node.elements.every(isConstant);
    case 'NewExpression':
      return nameOf(node.callee) === 'Set' && isConstant(node.arguments[0]);
    case 'CallExpression':
      return node.callee.type === 'MemberExpression' && nameOf(node.callee.object) === 'Math';
    case 'MemberExpression':
      return isConstant(node.object);
    case 'Literal':
      return !node.regex;
    default:
      return CONSTANT_TYPES.has(node?.type);
  }
}

const CONSTANT_TYPES = new Set<AnyNode['type'] | undefined>([
  'FunctionDeclaration',
  'FunctionExpression',
  'ArrowFunctionExpression',
  'Identifier',
  'TemplateLiteral',
  'UnaryExpression',
  'BinaryExpression',
]);
