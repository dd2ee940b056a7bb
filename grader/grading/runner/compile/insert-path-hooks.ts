import { parse, type AnyNode, type Function as FunctionNode, type SwitchStatement } from 'acorn';
import { full, fullAncestor } from 'acorn-walk';
import MagicString from 'magic-string';
import { SET_PATH_HOOKS, type SourceOutline, type Statement } from '../../../explain/recorder/statements.ts';
import type { CompiledForm, CompiledScript } from './compile-script.ts';
import {
  freshName,
  enclosingFunction,
  exportSource,
  isPrint,
  readSourceMap,
  type SourcePositions,
} from './instrumentation.ts';
import { isLoopCounter, withoutCounter } from './insert-loop-counters.ts';
import { branchesAround, branchesOfIf, enclosingLoop } from './outline-branches.ts';
import { ExpressionOutliner, UNOBSERVED_NAME } from './outline-expression.ts';

const IDLE_HOOKS =
  '{ ran: [], enter() {}, begin(c, id) { this.ran[id] = true; }, value: (c, v) => v, wait: (c, v) => v, end: (c, v) => v }';

export interface RecordableCode extends SourceOutline {
  readonly code: string;
}

/** Makes a compiled submission report its calls, statements and values to the path recorder. Lines keep their numbers. */
export function insertPathHooks({ code, map }: CompiledScript, form: CompiledForm): RecordableCode {
  const positions = readSourceMap(map);
  const inserter = new HookInserter(code, positions);
  // Children are visited first, so each wrapper encloses those inside it.
  fullAncestor(parse(code, { ecmaVersion: 'latest', sourceType: form, locations: true }), (node, _, ancestors) => {
    const name = enclosingFunction(ancestors);
    if (
      name !== undefined &&
      !ancestors.some((one, i) => isLoopCounter(one) || isPrint(one) || isComparator(one, ancestors[i - 1]))
    )
      inserter.visit(node, ancestors, name);
  });
  return { code: inserter.finish(form), statements: inserter.statements, source: positions.source };
}

type Details = Pick<Statement, 'kind'> & Partial<Statement>;

class HookInserter {
  readonly statements: Statement[] = [];
  readonly #code: string;
  readonly #output: MagicString;
  readonly #positions: SourcePositions;
  /** The names of the inserted variables. */
  readonly #hooks: string;
  readonly #call: string;
  /** Where the visited node is. */
  #place: Pick<Statement, 'function' | 'isInForEach'> = { function: '' };
  #functionEnd = 0;
  #slotCount = 0;

  constructor(code: string, positions: SourcePositions) {
    this.#code = code;
    this.#output = new MagicString(code);
    this.#positions = positions;
    this.#hooks = freshName('$path', code);
    this.#call = freshName('$call', code);
  }

  visit(node: AnyNode, ancestors: readonly AnyNode[], name: string): void {
    // The source map has no position for the `if` of an `else if`.
    const start = node.type === 'IfStatement' && followsElse(node, ancestors) ? node.test : node;
    if (!this.#positions.positionOf(start)) return;
    this.#place = {
      function: name,
      ...(!node.type.includes('Function') && isInForEach(ancestors) && { isInForEach: true }),
    };
    this.#functionEnd = ancestors.findLast(({ type }) => type.includes('Function'))?.end ?? 0;
    switch (node.type) {
      case 'FunctionDeclaration':
      case 'FunctionExpression':
      case 'ArrowFunctionExpression':
        return this.#hookFunction(node);
      case 'IfStatement':
        return this.#hookExpression(start, node.test, {
          kind: 'condition',
          branches: branchesOfIf(node, ancestors),
        });
      case 'WhileStatement':
      case 'ForStatement':
        return this.#hookExpression(node, node.test, {
          kind: 'condition',
          isLoop: true,
          branches: branchesAround(node.body),
        });
      case 'DoWhileStatement':
        return this.#hookExpression(node.test, node.test, {
          kind: 'condition',
          isLoop: true,
          branches: branchesAround(node.body),
        });
      case 'SwitchStatement':
        return this.#hookExpression(node, node.discriminant, {
          kind: 'subject',
          branches: branchesAround(node),
          cases: this.#hookCases(node),
        });
      case 'ForInStatement':
      case 'ForOfStatement': {
        this.#hookExpression(node, node.right, { kind: 'subject', isLoop: true, branches: branchesAround(node.body) });
        const pattern = node.left.type === 'VariableDeclaration' ? node.left.declarations.map(({ id }) => id) : [];
        const { values, ...names } = this.#bindings(pattern);
        return this.#wrap(
          node.body,
          `{ ${this.#report(this.#add(node, node.right, { kind: 'item', ...names }), values)}; `,
          ' }',
        );
      }
      case 'VariableDeclarator': {
        if (/Function|Class/.test(node.init?.type ?? '')) return;
        const { variables, reads, writes } = this.#bindings([node.id]);
        return this.#hookExpression(node, node.init, {
          kind: 'definition',
          reads,
          writes,
          declares: variables,
          ...(node.id.type === 'Identifier' && { variables }),
        });
      }
      case 'ExpressionStatement': {
        const counter = splicedCounter(withoutCounter(node.expression), enclosingLoop(ancestors));
        const detour = counter === undefined ? undefined : this.#slotCount++;
        this.#hookExpression(node, node.directive === undefined ? node.expression : null, {
          kind: 'action',
          ...(detour !== undefined && { detour }),
        });
        if (detour !== undefined) this.#wrap(node, '{ ', `; ${this.#detourSource(detour, `${counter}--`)} }`);
        return;
      }
      case 'ReturnStatement':
        if (!node.argument) return this.#hookJump(node, 'return', enclosingLoop(ancestors) && this.#slotCount++);
        return this.#hookExpression(node, node.argument, {
          kind: 'return',
        });
      case 'BreakStatement':
      case 'ContinueStatement':
      case 'ThrowStatement':
        return this.#hookJump(node, 'jump');
      default:
    }
  }

  finish(form: CompiledForm): string {
    const setter = freshName(SET_PATH_HOOKS, this.#code);
    return this.#output
      .prepend(
        `let ${this.#call}, ${this.#hooks}; const ${setter} = (next) => { const ran = ${this.#hooks}?.ran; ${this.#hooks} = next ?? ${IDLE_HOOKS}; return ran; }; ${setter}(); `,
      )
      .append(exportSource(setter, SET_PATH_HOOKS, form))
      .toString();
  }

  #hookFunction(node: AnyNode & FunctionNode): void {
    const { body, params } = node;
    const { values, ...names } = this.#bindings(params);
    const positions = params.flatMap((param, i) => this.#bindings([param]).variables.map(() => i));
    const entry = this.#add(node, body.type === 'BlockStatement' ? body : params.at(-1), {
      kind: 'entry',
      ...names,
      positions,
    });
    const enter = ` const ${this.#call} = ${this.#hooks}.enter(${entry}, ${values}); `;
    if (body.type === 'BlockStatement') {
      const line = this.#positions.lastLineOf(body) ?? this.statements[entry]?.line ?? 1;
      const end = this.#add(node, undefined, { kind: 'end', line, lastLine: line });
      this.#output.appendLeft(body.start + 1, enter).appendLeft(body.end - 1, `;${this.#report(end)};`);
      return;
    }
    this.#hookExpression(body, body, { kind: 'return' });
    // The body's position excludes any parentheses around it.
    const arrow = this.#code.indexOf('=>', params.at(-1)?.end ?? node.start);
    this.#output.appendLeft(arrow + 2, ` {${enter}return (`).appendLeft(node.end, '); }');
  }

  #hookExpression(
    start: AnyNode,
    node: AnyNode | null | undefined,
    { reads = [], writes = [], ...details }: Details,
  ): void {
    if (!node) return;
    const [hooks, call] = [this.#hooks, this.#call];
    const outliner = new ExpressionOutliner({
      observe: (operand) => {
        this.#wrap(operand, `${hooks}.value(${call}, (`, `), ${this.#slotCount})`);
        return { slot: this.#slotCount++, line: this.#positions.positionOf(operand)?.line };
      },
      lineOf: (one) => this.#positions.positionOf(one)?.line,
      observeWait: (argument) => this.#wrap(argument, `${hooks}.wait(${call}, (`, '))'),
      nameOf: (identifier) => this.#nameOf(identifier),
    });
    const expression = outliner.outline(node);
    const rest = outliner.canWait ? [[node.end, this.#functionEnd] as const] : undefined;
    const id = this.#add(start, node, {
      ...(rest && { branches: { whenTrue: [], whenFalse: rest, controlled: [] } }),
      ...details,
      expression,
      reads: [...reads, ...outliner.reads],
      writes: [...writes, ...outliner.writes],
      changes: [...outliner.changes],
      ...(outliner.canAct && { canAct: true }),
    });
    this.#wrap(node, `${hooks}.end(${call}, (${hooks}.begin(${call}, ${id}), `, '))');
  }

  #hookJump(node: AnyNode, kind: 'return' | 'jump', detour?: number): void {
    const id = this.#add(node, undefined, {
      kind,
      ...(node.type === 'ThrowStatement' && { isThrow: true }),
      ...(detour !== undefined && { detour }),
    });
    this.#wrap(
      node,
      `{ ${detour === undefined ? '' : this.#detourSource(detour, 'continue')}${this.#report(id)}; `,
      ' }',
    );
  }

  #hookCases({ cases }: SwitchStatement): NonNullable<Statement['cases']> {
    return cases.flatMap(({ start, end, consequent }, i) => {
      const next = cases[i + 1];
      const nextLine = next && this.#positions.positionOf(next)?.line;
      if (consequent.length === 0 || nextLine === undefined) return [];
      const detour = this.#slotCount++;
      this.#output.appendLeft(end, `; ${this.#detourSource(detour, 'break')}`);
      return { range: [start, end] as const, detour, nextLine };
    });
  }

  #detourSource(slot: number, statement: string): string {
    return `if (${this.#hooks}.value(${this.#call}, false, ${slot})) ${statement}; `;
  }

  #report(statement: number, value = 'void 0'): string {
    return `${this.#hooks}.begin(${this.#call}, ${statement}), ${this.#hooks}.end(${this.#call}, ${value})`;
  }

  #wrap({ start, end }: AnyNode, before: string, after: string): void {
    this.#output.prependRight(start, before).appendLeft(end, after);
  }

  /** Adds a statement whose lines end with `last`, or where a function's block opens inside it. Returns its id. */
  #add(first: AnyNode, last: AnyNode | undefined, details: Details): number {
    const { positionOf, lastLineOf } = this.#positions;
    const line = positionOf(first)?.line ?? 1;
    let lastLine = (last && lastLineOf(last)) ?? line;
    if (last)
      full(last, (inner) => {
        if (inner.type === 'BlockStatement') lastLine = Math.min(lastLine, positionOf(inner)?.line ?? lastLine);
      });
    return (
      this.statements.push({
        line,
        lastLine: Math.max(line, lastLine),
        offset: first.start,
        ...this.#place,
        reads: [],
        writes: [],
        ...details,
      }) - 1
    );
  }

  /** Returns the variables that patterns declare, the fields that they read, and the source of a list of the values. */
  #bindings(
    patterns: readonly AnyNode[],
  ): Required<Pick<Statement, 'variables' | 'declares' | 'reads' | 'writes'>> & { readonly values: string } {
    const reads: string[] = [];
    const identifiersOf = (node: AnyNode | null): readonly AnyNode[] => {
      if (node?.type === 'ObjectPattern') return node.properties.flatMap(identifiersOf);
      if (node?.type === 'ArrayPattern') return node.elements.flatMap(identifiersOf);
      if (node?.type === 'AssignmentPattern') return identifiersOf(node.left);
      if (node?.type === 'RestElement') return identifiersOf(node.argument);
      if (node?.type !== 'Property') return node ? [node] : [];
      if (node.key.type === 'Identifier') reads.push(`.${node.key.name}`);
      return identifiersOf(node.value);
    };
    const identifiers = patterns.flatMap(identifiersOf).filter((one) => !UNOBSERVED_NAME.test(this.#nameOf(one)));
    const variables = identifiers.map((one) => this.#nameOf(one));
    return {
      variables,
      reads,
      declares: variables,
      writes: variables,
      values: `[${identifiers.map(({ start, end }) => this.#code.slice(start, end)).join()}]`,
    };
  }

  #nameOf(identifier: AnyNode): string {
    const written = /^[\p{ID_Continue}$]+/u.exec(this.#positions.positionOf(identifier)?.rest ?? '')?.[0];
    return written ?? this.#code.slice(identifier.start, identifier.end);
  }
}

/** Returns `i` for a call such as `list.splice(i, 1)` in a loop with `i++`, unless the loop's body changes `i`. */
function splicedCounter(call: AnyNode, loop: AnyNode | undefined): string | undefined {
  if (loop?.type !== 'ForStatement' || loop.update?.type !== 'UpdateExpression' || loop.update.operator !== '++')
    return undefined;
  const { argument: counter } = loop.update;
  if (counter.type !== 'Identifier' || call.type !== 'CallExpression' || methodNameOf(call) !== 'splice')
    return undefined;
  const isCounter = (node: AnyNode | undefined): boolean => node?.type === 'Identifier' && node.name === counter.name;
  const targets: AnyNode[] = [];
  full(loop.body, (node) => {
    if (node.type === 'UpdateExpression') targets.push(node.argument);
    if (node.type === 'AssignmentExpression') targets.push(node.left);
  });
  return isCounter(call.arguments[0]) && !targets.some(isCounter) ? counter.name : undefined;
}

function followsElse(node: AnyNode, ancestors: readonly AnyNode[]): boolean {
  const parent = ancestors.at(-2);
  return parent?.type === 'IfStatement' && parent.alternate === node;
}

function isInForEach(ancestors: readonly AnyNode[]): boolean {
  return methodNameOf(ancestors[ancestors.findLastIndex(({ type }) => type.includes('Function')) - 1]) === 'forEach';
}

/** JavaScript engines compare different pairs when they sort, so a path shows only the result. */
function isComparator(node: AnyNode, parent: AnyNode | undefined): boolean {
  return node.type.includes('Function') && ['sort', 'toSorted'].includes(methodNameOf(parent) ?? '');
}

function methodNameOf(call: AnyNode | undefined): string | undefined {
  const method =
    call?.type === 'CallExpression' && call.callee.type === 'MemberExpression' ? call.callee.property : undefined;
  return method?.type === 'Identifier' ? method.name : undefined;
}
