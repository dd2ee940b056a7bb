import { pathToFileURL } from 'node:url';
import { decode, encode, type SourceMapSegment } from '@jridgewell/sourcemap-codec';
import { parse, type AnyNode, type Position, type SourceLocation } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { COUNT_COPY, COUNT_ITERATION, COUNTER_NAME, HARNESS_NAME, type CompiledScript } from './compile-script.ts';

/** The cost of an iteration, relative to one of a loop that only does arithmetic and so has no `COSTLY_SYNTAX`. */
const ORDINARY_COST = 20;
const COSTLY_SYNTAX = /^(Call|New|Await|Yield|Array|Object)Expression$|^TemplateLiteral$/;

export interface CounterOptions {
  readonly iterationsMax: number;
  /** The compiled harness to import. Omitted for code that will become a script, which is given the harness. */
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
export function insertLoopCounters(module: CompiledScript, options: CounterOptions): CompiledScript {
  const { iterationsMax, harnessFile } = options;
  const reserved = harnessFile === undefined ? [COUNTER_NAME] : [COUNTER_NAME, HARNESS_NAME];
  if (reserved.some((name) => module.code.includes(name))) return module;
  const insertions = findInsertions(
    module.code,
    (nth, cost) => `${HARNESS_NAME}.${COUNT_ITERATION}(${nth}, ${cost}, ${iterationsMax * ORDINARY_COST}); `,
  );
  if (insertions.length === 0) return module;
  const { code, map } = applyInsertions(module, insertions);
  if (harnessFile === undefined) return { code, map };
  // Imports are hoisted, and at the end this one moves no other code.
  return { code: `${code}import * as ${HARNESS_NAME} from ${JSON.stringify(pathToFileURL(harnessFile).href)};\n`, map };
}

/** Returns the counters to insert. Insertions at the same position appear in the code in reverse order. */
function findInsertions(code: string, count: (nth: string, cost: number) => string): readonly Insertion[] {
  const insertions: Insertion[] = [];
  const locate = (node: AnyNode): SourceLocation => node.loc as SourceLocation;
  const wrap = (node: AnyNode, prefix: string, origin: Position, suffix = ''): void => {
    const { start, end } = locate(node);
    // Inner nodes are visited first.
    insertions.push({ at: start, text: `{ ${prefix}`, origin });
    insertions.unshift({ at: end, text: `${suffix} }`, origin });
  };
  // The offset of the last costly node visited. A loop contains that node unless it starts later.
  let lastCostlyStart = -1;
  const visit = (node: AnyNode, _: unknown, ancestors: readonly AnyNode[]): void => {
    if (COSTLY_SYNTAX.test(node.type)) lastCostlyStart = node.start;
    const copy = copiedArrayOf(node, code);
    if (copy !== undefined) wrap(node, '', locate(node).start, ` ${HARNESS_NAME}.${COUNT_COPY}(${copy});`);
    if (/^(For|ForIn|ForOf|While|DoWhile)Statement$/.test(node.type) && 'body' in node) {
      // A label must stay directly before its loop.
      const parent = ancestors.findLastIndex((one) => one !== node && one.type !== 'LabeledStatement');
      wrap(
        node.body as AnyNode,
        count(`++${COUNTER_NAME}`, lastCostlyStart >= node.start ? ORDINARY_COST : 1),
        locate(node).start,
      );
      wrap(ancestors[parent + 1] ?? node, `let ${COUNTER_NAME} = 0; `, locate(node).start);
    } else if ('async' in node && node.async && node.body.type === 'BlockStatement' && node.body.body[0]) {
      const { start } = locate(node.body.body[0]);
      insertions.push({ at: start, text: count('0', ORDINARY_COST), origin: start });
    }
  };
  try {
    fullAncestor(parse(code, { ecmaVersion: 'latest', sourceType: 'module', locations: true }), visit);
    return insertions;
  } catch {
    // Deeply nested code can overflow the parser's stack.
    return [];
  }
}

/** Returns the target of a statement such as `a.b = [...a.b, c]` or `a = a.concat(c)`. */
function copiedArrayOf(node: AnyNode, code: string): string | undefined {
  if (node.type !== 'ExpressionStatement' || node.expression.type !== 'AssignmentExpression') return undefined;
  const { left, right } = node.expression;
  const target = code.slice(left.start, left.end);
  const isCopy = right.type === 'ArrayExpression' || code.startsWith(`${target}.concat(`, right.start);
  // The target is evaluated again, so it must have no side effects.
  return isCopy && /^[\w$.]+$/.test(target) ? target : undefined;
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
