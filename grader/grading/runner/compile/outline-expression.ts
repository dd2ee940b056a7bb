import type { AnyNode, BinaryExpression, CallExpression, MemberExpression, Property } from 'acorn';
import { MUTATORS, type Expression } from '../../../explain/recorder/statements.ts';
import { withoutCounter } from './insert-loop-counters.ts';

const COMPARISON = /^([<>]=?|[!=]==?|in|instanceof)$/;
/** These names say more than their values would. */
export const UNOBSERVED_NAME =
  /^(state|ctx|parts|Math|Object|Array|JSON|Number|String|Promise|Map|Iterator|RegExp|Error|Date|Temporal)$/;
const LITERAL_LENGTH_MAX = 40;

/** How expressions are instrumented. */
export interface ExpressionHooks {
  /** Records the node's value, and returns its slot. Inner nodes must be observed first. */
  readonly observe: (node: AnyNode) => Pick<Expression, 'slot' | 'line'>;
  readonly lineOf: (node: AnyNode) => number | undefined;
  readonly observeWait: (argument: AnyNode) => void;
  /** Returns a variable's name in the source. The compiler renames some. */
  readonly nameOf: (identifier: AnyNode) => string;
}

/** Instruments the expression of one statement, and collects the names in it. Nested functions are left out. */
export class ExpressionOutliner {
  readonly reads = new Set<string>();
  readonly writes = new Set<string>();
  readonly changes = new Set<string>();
  canAct = false;
  canWait = false;
  readonly #hooks: ExpressionHooks;

  constructor(hooks: ExpressionHooks) {
    this.#hooks = hooks;
  }

  outline(counted: AnyNode): Expression {
    const node = withoutCounter(counted);
    const expression = this.#describe(node);
    const isNamed = node.type === 'Identifier' && UNOBSERVED_NAME.test(this.#hooks.nameOf(node));
    const isObserved =
      expression.kind !== 'constant' && !isNamed && node.type !== 'SpreadElement' && !continuesChain(node);
    return isObserved ? { ...this.#hooks.observe(node), ...expression } : expression;
  }

  /** Outlines the operands, but leaves the node itself unobserved, as a callee or an assignment's target must be. */
  #describe(node: AnyNode): Expression {
    const other = (operator: string, nodes: readonly (AnyNode | null)[]): Expression => ({
      kind: 'other',
      operator,
      parts: nodes.flatMap((one) => (one ? this.outline(one) : [])),
    });
    switch (node.type) {
      case 'Identifier':
        this.reads.add(this.#hooks.nameOf(node));
        return { kind: 'name', parts: [this.#hooks.nameOf(node)] };
      case 'Literal':
        return literalOf(node.value);
      case 'ThisExpression':
        return constant('this');
      case 'ChainExpression':
        return this.#describe(node.expression);
      case 'MemberExpression':
        return this.#describeMember(node);
      case 'CallExpression':
        return this.#describeCall(node);
      case 'BinaryExpression':
        return this.#describeBinary(node);
      case 'LogicalExpression':
        return {
          kind: 'logic',
          operator: node.operator,
          parts: ['(', this.outline(node.left), ` ${node.operator} `, this.outline(node.right), ')'],
        };
      case 'ConditionalExpression':
        return {
          kind: 'logic',
          operator: '?',
          parts: [
            '(',
            this.outline(node.test),
            ' ? ',
            this.outline(node.consequent),
            ' : ',
            this.outline(node.alternate),
            ')',
          ],
        };
      case 'UnaryExpression':
        return this.#describeUnary(node.operator, node.argument);
      case 'AssignmentExpression':
        return {
          kind: 'assignment',
          operator: node.operator,
          parts: [this.#describeTarget(node.left, node.operator), ` ${node.operator} `, this.outline(node.right)],
        };
      case 'UpdateExpression':
        // The value of `++x` is the new one, like that of an assignment.
        return {
          kind: 'assignment',
          operator: node.prefix ? '+=' : node.operator,
          parts: [this.#describeTarget(node.argument), node.operator],
        };
      case 'AwaitExpression': {
        const argument = this.outline(node.argument);
        this.#hooks.observeWait(node.argument);
        this.canAct = this.canWait = true;
        return { kind: 'await', parts: ['await ', argument] };
      }
      case 'SpreadElement':
        return { kind: 'name', parts: ['...', this.outline(node.argument)] };
      case 'ArrayExpression':
        return node.elements.length === 0 ? constant('[]') : other('[…]', node.elements);
      case 'ObjectExpression':
        for (const one of node.properties)
          if (one.type === 'Property' && one.key.type === 'Identifier') this.writes.add(`${one.key.name}:`);
        return {
          kind: 'other',
          operator: '{…}',
          parts: node.properties.map((one) => (one.type === 'Property' ? this.#describeField(one) : this.outline(one))),
        };
      case 'NewExpression':
        return other('new …', node.arguments);
      case 'TemplateLiteral':
      case 'SequenceExpression':
        return other('…', node.expressions);
      default:
        return constant('…');
    }
  }

  #describeField({ key, value, shorthand, computed }: Property): Expression {
    const field = shorthand ? this.#describe(value) : this.outline(value);
    const line = this.#hooks.lineOf(key);
    return key.type === 'Identifier' && !computed ? { ...field, key: key.name, line } : field;
  }

  #describeMember({ object, property, computed, optional }: MemberExpression): Expression {
    const owner = this.outline(object);
    if (computed) return { kind: 'lookup', parts: [owner, optional ? '?.[' : '[', this.outline(property), ']'] };
    const name = 'name' in property ? property.name : '';
    const isSize = name === 'length' || name === 'size';
    if (!isSize) this.reads.add(`.${name}`);
    return { kind: isSize ? 'size' : 'name', operator: name, parts: [owner, `${optional ? '?.' : '.'}${name}`] };
  }

  #describeCall({ callee, arguments: args }: CallExpression): Expression {
    this.canAct = true;
    const { parts, operator = '' } = this.#describe(callee);
    if (callee.type === 'MemberExpression' && MUTATORS.includes(operator)) this.#noteWrite(callee.object);
    const list = args.flatMap((one, i) => (i === 0 ? [this.outline(one)] : [', ', this.outline(one)]));
    const line = this.#hooks.lineOf(callee.type === 'MemberExpression' ? callee.property : callee);
    return { kind: 'call', operator, line, parts: [...parts, '(', ...list, ')'] };
  }

  #describeBinary({ left, operator, right }: BinaryExpression): Expression {
    const isComparison = COMPARISON.test(operator);
    const side = (node: AnyNode): Expression['parts'] => {
      const isSumTerm =
        node.type === 'BinaryExpression' &&
        /^[+-]$/.test(operator) &&
        (node === left ? /^[-+*/%]$/ : /^[*/%]$/).test(node.operator);
      return node.type === 'BinaryExpression' && !isComparison && !isSumTerm
        ? ['(', this.outline(node), ')']
        : [this.outline(node)];
    };
    return {
      kind: isComparison ? 'comparison' : 'arithmetic',
      operator,
      parts: [...side(left), ` ${operator} `, ...side(right)],
    };
  }

  #describeUnary(operator: string, argument: AnyNode): Expression {
    if (argument.type === 'Literal') return constant(operator === 'void' ? 'undefined' : `${operator}${argument.raw}`);
    if (operator === '!') return { kind: 'logic', operator, parts: ['!', this.outline(argument)] };
    if (operator === 'delete') return { kind: 'other', operator, parts: [this.#describeTarget(argument)] };
    // Unlike a call, `typeof` accepts an undeclared name.
    return {
      kind: 'other',
      ...(operator === 'void' && { operator }),
      parts: [operator === 'typeof' ? this.#describe(argument) : this.outline(argument)],
    };
  }

  #describeTarget(node: AnyNode, operator?: string): Expression {
    this.canAct = true;
    this.#noteWrite(node);
    const target = this.#describe(node);
    if (operator === '=') this.reads.delete(`.${target.operator}`);
    return target;
  }

  #noteWrite(node: AnyNode): void {
    let root = node;
    while (root.type === 'MemberExpression') root = root.object;
    if (root.type === 'Identifier') this.changes.add(this.#hooks.nameOf(root));
    if (node.type === 'Identifier') this.writes.add(this.#hooks.nameOf(node));
    if (node.type !== 'MemberExpression') return;
    if (node.property.type === 'Literal' && typeof node.property.value === 'string')
      this.writes.add(`.${node.property.value}`);
    else if (node.computed || !('name' in node.property) || node.property.name === 'length')
      this.#noteWrite(node.object);
    else this.writes.add(`.${node.property.name}`);
  }
}

function literalOf(value: unknown): Expression {
  if (typeof value !== 'string')
    return { ...constant(String(value)), ...(Number.isFinite(value) && { literal: value as number }) };
  const literal = value.slice(0, LITERAL_LENGTH_MAX);
  return { ...constant(JSON.stringify(literal === value ? value : `${literal}…`)), literal };
}

function constant(text: string): Expression {
  return { kind: 'constant', parts: [text] };
}

/** Whether the node is the start of an optional chain, which parentheses around it would end early. */
function continuesChain(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || continuesChain(node.object);
  return node.type === 'CallExpression' && (node.optional || continuesChain(node.callee));
}
