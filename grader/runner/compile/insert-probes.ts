import { parse, type AnyNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import MagicString from 'magic-string';
import { SET_HOOKS, type Probe } from '../../harness/localize/lines/probes.ts';
import type { CompiledForm, CompiledScript } from './compile-script.ts';
import { freshName } from './fresh-name.ts';
import { isLoopCounter, withoutCounter } from './insert-loop-counters.ts';
import { fieldPathOf, scopeFields } from './probe-scope.ts';
import { enclosingFunction, exportSource, isPrint, readSourceMap } from './instrumentation.ts';

/** Longer expressions are not quoted in notes. */
const TEXT_LENGTH_MAX = 48;

export interface InstrumentedCode {
  readonly code: string;
  readonly probes: readonly Probe[];
  /** The lines of the original TypeScript file. */
  readonly source: readonly string[];
}

/**
 * Routes the values and statements in a compiled submission's functions through a hook, preserving line numbers. It
 * parses the JavaScript, because loading the TypeScript compiler would take longer than the whole search.
 */
export function insertProbes(
  { code, map }: CompiledScript,
  form: CompiledForm,
  initialHook?: string,
): InstrumentedCode {
  const { source, positionOf } = readSourceMap(map);
  const output = new MagicString(code);
  const probes: Probe[] = [];
  const ids = new Map<AnyNode, number>();
  const [hook, setter] = [freshName('$probe', code), freshName(SET_HOOKS, code)];
  const visit = (node: AnyNode, ancestors: readonly AnyNode[]): void => {
    const name = enclosingFunction(ancestors);
    if (
      name === undefined ||
      ancestors.some((one) => isLoopCounter(one) || isPrint(one)) ||
      withoutCounter(node) !== node
    )
      return;
    const wrap = (target: AnyNode, details: Details, before: (id: number) => string, after: string): void => {
      const position = positionOf(target);
      if (!position) return;
      const text = sourceTextOf(target, code, position.rest);
      output.prependRight(target.start, before(probes.length)).appendLeft(target.end, after);
      ids.set(target, probes.length);
      probes.push({ line: position.line, function: name, ...details, ...(text !== undefined && { text }) });
    };
    for (const [operand, details] of operandsOf(node, ancestors)) {
      const expression = withoutCounter(operand);
      if (!isObservable(expression)) continue;
      // The key is computed, because `__proto__: x` would set the prototype.
      const key = node.type === 'Property' && node.shorthand ? `["${code.slice(node.start, node.end)}"]: ` : '';
      const traits = { ...traitsOf(expression), ...operationOf(expression, ids), ...details };
      // Only the search for the faulty lines, which sets its hook later, reads the scope.
      const hasScope =
        initialHook === undefined && traits.kind === 'value' && (traits.isOperand === true || traits.hasTarget);
      const scope = hasScope ? `, () => ({ ${scopeFields(expression, node, ancestors).join(', ')} })` : '';
      wrap(expression, traits, (id) => `${key}${hook}(${id}, (`, `)${scope})`);
    }
    const guard = guardOf(node);
    if (guard) wrap(guard[0], guard[1], (id) => `{ if (${hook}(${id}, true)) `, ' }');
  };
  // Children are visited first, so each wrapper encloses those inside it.
  fullAncestor(parse(code, { ecmaVersion: 'latest', sourceType: form, locations: true }), (node, _, ancestors) =>
    visit(node, ancestors),
  );
  output.prepend(
    `let ${hook} = ${initialHook ?? '(id, value) => value'}; const ${setter} = (next) => { ${hook} = next; }; `,
  );
  output.append(exportSource(setter, SET_HOOKS, form));
  return { code: output.toString(), probes, source };
}

type Details = Omit<Probe, 'line' | 'function' | 'text'>;
type Target = readonly [AnyNode, Details];

/** Returns the expression as the learner wrote it, unless compilation changed more than quotes or a variable's name. */
function sourceTextOf(node: AnyNode, code: string, original: string): string | undefined {
  if (node.type === 'Identifier') return /^[\p{ID_Continue}$]+/u.exec(original)?.[0];
  const expression = node.type === 'ExpressionStatement' ? node.expression : node;
  const uncounted = withoutCounter(expression);
  const written =
    uncounted === expression ? code.slice(node.start, node.end) : `${code.slice(uncounted.start, uncounted.end)};`;
  if (node.type === 'Literal' || written.length > TEXT_LENGTH_MAX) return undefined;
  const compiled = written.replaceAll('void 0', 'undefined');
  const text = original.slice(0, compiled.length);
  return text.replaceAll("'", '"') === compiled ? text : undefined;
}

/** Lists the subexpressions that can be wrapped in a call without changing their meaning. */
// oxlint-disable-next-line complexity -- one case per kind of syntax node
function operandsOf(node: AnyNode, ancestors: readonly AnyNode[]): readonly Target[] {
  const all = (details: Details, ...nodes: readonly (AnyNode | null | undefined)[]): readonly Target[] =>
    nodes.flatMap((one) => (one ? [[one.type === 'SpreadElement' ? one.argument : one, details] as const] : []));
  const value: Details = { kind: 'value' };
  const test: Details = { kind: 'condition', role: 'test' };
  const result: Details = { kind: 'value', ...(isInNamedFunction(ancestors) && { role: 'result' }) };
  const assignedTo = (id: AnyNode): Details => ({ ...value, ...(id.type === 'Identifier' && { defines: id.name }) });
  switch (node.type) {
    case 'IfStatement':
    case 'WhileStatement':
    case 'DoWhileStatement':
    case 'ForStatement':
      return all(test, node.test);
    case 'ConditionalExpression':
      return [...all(test, node.test), ...all(value, node.consequent, node.alternate)];
    case 'LogicalExpression':
      return all(node.operator === '??' ? value : { kind: 'condition' }, node.left, node.right);
    case 'BinaryExpression':
      return all(value, node.left, node.right);
    case 'UnaryExpression':
      if (node.operator === '!') return all({ kind: 'condition' }, node.argument);
      return node.operator === 'void' ? all({ kind: 'action' }, node.argument) : [];
    case 'VariableDeclarator':
      return all(assignedTo(node.id), node.init);
    case 'AssignmentExpression':
      if (node.operator !== '=') return all(value, node.right);
      return all({ ...assignedTo(node.left), ...(fieldPathOf(node.left) && { hasTarget: true }) }, node.right);
    case 'ExpressionStatement':
      return all({ kind: 'action' }, node.expression);
    case 'ReturnStatement':
      return all(result, node.argument);
    case 'ArrowFunctionExpression':
      return node.expression ? all(result, node.body) : [];
    case 'CallExpression': {
      // Parentheses would end an optional chain early.
      const isChained = ancestors.some(({ type }) => type === 'ChainExpression');
      const receiver = node.callee.type === 'MemberExpression' && !isChained ? node.callee.object : undefined;
      return all(value, receiver, ...node.arguments);
    }
    case 'NewExpression':
      return all(value, ...node.arguments);
    case 'MemberExpression':
      return node.computed ? all(value, node.property) : [];
    case 'Property':
      return ancestors.at(-2)?.type === 'ObjectExpression' ? all(value, node.value) : [];
    case 'ArrayExpression':
      return all(value, ...node.elements);
    case 'TemplateLiteral':
      return all(value, ...node.expressions);
    case 'AwaitExpression':
      return all(value, node.argument);
    case 'ForInStatement':
    case 'ForOfStatement':
      return all(value, node.right);
    case 'SwitchStatement':
      return all(value, node.discriminant);
    default:
      return [];
  }
}

/** Whether the innermost function is something other than a callback. */
function isInNamedFunction(ancestors: readonly AnyNode[]): boolean {
  return ancestors[ancestors.findLastIndex(({ type }) => type.includes('Function')) - 1]?.type !== 'CallExpression';
}

function isObservable({ type }: AnyNode): boolean {
  return !type.includes('Function') && !['ClassExpression', 'Super', 'PrivateIdentifier'].includes(type);
}

function traitsOf({ type }: AnyNode): Pick<Probe, 'isOperand' | 'canAct'> {
  const isCall = type === 'CallExpression' || type === 'ChainExpression';
  return {
    isOperand: isCall || type === 'Identifier' || type === 'MemberExpression',
    canAct: isCall || ['AssignmentExpression', 'UpdateExpression', 'UnaryExpression'].includes(type),
  };
}

const REPLACEABLE_OPERATOR = /^([<>]=?|[!=]==?|\|\|)$/;

function operationOf(node: AnyNode, ids: ReadonlyMap<AnyNode, number>): Pick<Probe, 'operator' | 'operands'> {
  if (node.type !== 'BinaryExpression' && node.type !== 'LogicalExpression') return {};
  const [left, right] = [node.left, node.right].map((side) => ids.get(withoutCounter(side)));
  if (left === undefined || right === undefined || !REPLACEABLE_OPERATOR.test(node.operator)) return {};
  return { operator: node.operator.replace(/^([!=]=)$/, '$1='), operands: [left, right] };
}

/** Returns the statement that a probe can skip, or the loop body in which one enforces the budget. */
function guardOf(node: AnyNode): Target | undefined {
  if (node.type === 'ExpressionStatement') return [node, { kind: 'statement' }];
  if (/^(Return|Break|Continue|Throw)Statement$/.test(node.type)) return [node, { kind: 'jump' }];
  return node.type === 'ForStatement' && !node.test ? [node.body, { kind: 'loop' }] : undefined;
}
