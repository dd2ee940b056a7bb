import { pathToFileURL } from 'node:url';
import { decode, encode, type SourceMapSegment } from '@jridgewell/sourcemap-codec';
import type { AnyNode, Position, Program, SourceLocation } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import type { CompiledScript } from './compile-script.ts';
import { HARNESS_NAME } from './harness-name.ts';
import { freshName } from './instrumentation.ts';
import { parseCode } from './parse-code.ts';

/** The start of the name of the variable in which a loop counts its iterations. */
const COUNTER_NAME = '$iteration';
/** The exports of `#harness` that the inserted code calls. */
export const COUNT_ITERATION = '$countIteration';
const COUNT_COPY = '$countCopy';

/** The cost of an iteration, relative to one of a loop that only does arithmetic and so has no `COSTLY_SYNTAX`. */
const ORDINARY_COST = 20;
const COSTLY_SYNTAX = /^(Call|New|Await|Yield|Array|Object)Expression$|^TemplateLiteral$/;

export interface CounterOptions {
  readonly iterationsMax: number;
  /**
   * The compiled harness to import. Omitted for code that will become a script, which is given the harness as
   * `HARNESS_NAME` and must not declare that name at its top level.
   */
  readonly harnessFile?: string;
}

interface Insertion {
  readonly at: Position;
  readonly text: string;
  /** The code whose source position the inserted text gets in stack traces. */
  readonly origin: Position;
}

/**
 * Makes a compiled module count its loop iterations. Calls of async functions count too, because their recursion never
 * overflows the stack. Code that can't be instrumented is returned unchanged, and left to the watchdog.
 */
export function insertLoopCounters(
  module: CompiledScript,
  { iterationsMax, harnessFile }: CounterOptions,
  program = parseCode(module.code, 'module'),
): CompiledScript {
  const harness = freshName('$limits', module.code);
  const insertions = program ? findInsertions(module.code, program, harness, iterationsMax) : [];
  if (insertions.length === 0) return module;
  if (harnessFile === undefined) {
    const at = { line: 1, column: 0 };
    return applyInsertions(module, [...insertions, { at, text: `const ${harness} = ${HARNESS_NAME}; `, origin: at }]);
  }
  const { code, map } = applyInsertions(module, insertions);
  // Imports are hoisted, and at the end this one moves no other code.
  return { code: `${code}import * as ${harness} from ${JSON.stringify(pathToFileURL(harnessFile).href)};\n`, map };
}

/** Whether `insertLoopCounters` added this node and everything in it. */
export function isLoopCounter(node: AnyNode): boolean {
  if (node.type === 'VariableDeclarator') return node.id.type === 'Identifier' && node.id.name.startsWith(COUNTER_NAME);
  return isCallOf(COUNT_ITERATION, node.type === 'ExpressionStatement' ? node.expression : node);
}

/** Returns the learner's expression if `insertLoopCounters` wrapped this node around it, and otherwise the node. */
export function withoutCounter(node: AnyNode): AnyNode {
  if (node.type === 'CallExpression' && isCallOf(COUNT_COPY, node)) return node.arguments[0] ?? node;
  if (node.type !== 'SequenceExpression') return node;
  const [first, second = node] = node.expressions;
  return first && isLoopCounter(first) ? second : node;
}

function isCallOf(method: string, node: AnyNode): boolean {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return false;
  const { property } = node.callee;
  return property.type === 'Identifier' && property.name === method;
}

/** Returns the counters to insert. Insertions at the same position appear in the code in reverse order. */
function findInsertions(code: string, program: Program, harness: string, iterationsMax: number): readonly Insertion[] {
  const insertions: Insertion[] = [];
  const counter = freshName(COUNTER_NAME, code);
  const count = (nth: string, cost: number): string =>
    `${harness}.${COUNT_ITERATION}(${nth}, ${cost}, ${iterationsMax * ORDINARY_COST})`;
  const locate = (node: AnyNode): SourceLocation => node.loc as SourceLocation;
  const wrap = (node: AnyNode, prefix: string, suffix: string, origin = locate(node).start): void => {
    const { start, end } = locate(node);
    // Inner nodes are visited first.
    insertions.push({ at: start, text: prefix, origin });
    if (suffix) insertions.unshift({ at: end, text: suffix, origin });
  };
  // The offset of the last costly node visited. A loop contains that node unless it starts later.
  let lastCostlyStart = -1;
  const visit = (node: AnyNode, _: unknown, ancestors: readonly AnyNode[]): void => {
    if (COSTLY_SYNTAX.test(node.type)) lastCostlyStart = node.start;
    if (node.type === 'ExpressionStatement' && isArrayCopy(node.expression, code)) {
      wrap(node.expression, `${harness}.${COUNT_COPY}(`, ')');
    } else if (/^(For|ForIn|ForOf|While|DoWhile)Statement$/.test(node.type) && 'body' in node) {
      const cost = lastCostlyStart >= node.start ? ORDINARY_COST : 1;
      wrap(node.body as AnyNode, `{ ${count(`++${counter}`, cost)}; `, ' }', locate(node).start);
      // A label must stay directly before its loop.
      const parent = ancestors.findLastIndex((one) => one !== node && one.type !== 'LabeledStatement');
      wrap(ancestors[parent + 1] ?? node, `{ let ${counter} = 0; `, ' }', locate(node).start);
    } else if ('async' in node && node.async) {
      if (node.body.type !== 'BlockStatement') wrap(node.body, `(${count('0', ORDINARY_COST)}, (`, '))');
      else if (node.body.body[0]) wrap(node.body.body[0], `${count('0', ORDINARY_COST)}; `, '');
    }
  };
  try {
    fullAncestor(program, visit);
    return insertions;
  } catch {
    // Deeply nested code can overflow the stack.
    return [];
  }
}

/** Recognizes an assignment such as `a.b = [...a.b, c]` or `a = a.concat(c)`, whose value is the new array. */
function isArrayCopy(node: AnyNode, code: string): boolean {
  if (node.type !== 'AssignmentExpression' || node.operator !== '=') return false;
  const { left, right } = node;
  if (left.type === 'ArrayPattern' || left.type === 'ObjectPattern') return false;
  return (
    right.type === 'ArrayExpression' || code.startsWith(`${code.slice(left.start, left.end)}.concat(`, right.start)
  );
}

/** Inserts the texts and shifts the source map's columns, so that stack traces and breakpoints stay exact. */
function applyInsertions({ code, map }: CompiledScript, insertions: readonly Insertion[]): CompiledScript {
  const payload = JSON.parse(map) as { readonly mappings: string };
  const mappings = decode(payload.mappings);
  const lines = code.split(/(?<=\n|\r(?!\n)|[\u2028\u2029])/);
  const segmentAt = ({ line, column }: Position): SourceMapSegment | undefined =>
    mappings[line - 1]?.findLast(([start]) => start <= column);
  // Working backwards leaves the positions of the remaining insertions, and of their origins, unchanged.
  const backwards = insertions.toSorted((a, b) => b.at.line - a.at.line || b.at.column - a.at.column);
  for (const { at, text, origin } of backwards) {
    const line = lines[at.line - 1] ?? '';
    lines[at.line - 1] = line.slice(0, at.column) + text + line.slice(at.column);
    const segments = mappings[at.line - 1] ?? [];
    mappings[at.line - 1] = [
      ...segments.filter(([column]) => column < at.column),
      ...moveTo(at.column, segmentAt(origin)),
      ...moveTo(at.column + text.length, segmentAt(at)),
      ...segments.flatMap((segment) => (segment[0] > at.column ? moveTo(segment[0] + text.length, segment) : [])),
    ];
  }
  return {
    code: lines.join(''),
    map: JSON.stringify({ ...payload, mappings: encode(Array.from(lines, (_, i) => mappings[i] ?? [])) }),
  };
}

function moveTo(column: number, segment: SourceMapSegment | undefined): readonly SourceMapSegment[] {
  return segment ? [segment.with(0, column) as SourceMapSegment] : [];
}
