import type { NodeId } from '../../harness/node/node.ts';
import type { Action } from '../../harness/trace/wrong-fact.ts';
import { compareKeys } from '../compare-keys.ts';
import { overlaps, type StatePath } from '../recorder/state-paths.ts';
import { expressionsIn, isInRanges, type Statement } from '../recorder/statements.ts';
import type { ExecutionGraph, Step } from './execution-graph.ts';
import type { Link } from './link.ts';

/*
 * "Why didn't it happen?" is answered in two stages. The source says which statements could have done it, directly or
 * through helpers. The recording says where each of them was skipped, and the best answer is the guard that came
 * closest to one, for the wanted key.
 */

/** Something that the code could have done. */
export interface Goal {
  /** The statements that do it themselves. */
  readonly statements: readonly Statement[];
  /** The values that identify the wanted write or action, such as a client's id or a sequence number. */
  readonly keys: readonly string[];
}

export interface SearchRange {
  readonly node: NodeId | undefined;
  /** Indexes of steps. Both are excluded. */
  readonly after: number;
  readonly before: number;
}

/** The methods of `ctx` that perform each action. */
const METHODS: Readonly<Record<Action['kind'], readonly string[]>> = {
  send: ['send', 'broadcast', 'rpc'],
  reply: ['reply'],
  persist: ['persist'],
  timer: ['setTimer', 'startTimer', 'schedule'],
  cancel: ['cancelTimer', 'stopTimer'],
  execute: ['execute', 'applyCommand'],
  apply: ['apply'],
  decide: ['decide', 'commit'],
};
/** Every private field is below this one, so it says nothing about which one a statement writes. */
const PRIVATE_FIELDS = 'own';
const HELPER_DEPTH_MAX = 4;
/** A guard is about a key if the key occurs in so many steps of its call before it. */
const KEY_STEPS_MAX = 12;

export function performs(statement: Statement, action: Action['kind']): boolean {
  return expressionsIn(statement).some(
    ({ kind, operator = '' }) => kind === 'call' && METHODS[action].includes(operator),
  );
}

export function goalOfAction({ statements, steps }: ExecutionGraph, { kind, with: identity }: Action): Goal {
  const { type, name, ...others } = identity;
  const tag = type ?? name;
  const seen = steps.filter(({ actions }) =>
    actions.some((one) => one.kind === kind && (one.with['type'] ?? one.with['name']) === tag),
  );
  const performing = statements.filter((statement) => performs(statement, kind));
  const reaching = levelsOf(statements, performing).flat();
  // One helper often sends all types of message, so the statement that names the type is the one that matters.
  const naming = statements.filter(
    (statement) =>
      type !== undefined &&
      expressionsIn(statement).some(
        ({ literal, key }) =>
          literal === type && (key === 'type' || (statement.kind !== 'condition' && reaching.includes(statement))),
      ),
  );
  return {
    statements: naming.length > 0 ? naming : [...performing, ...seen.map(({ statement }) => statement)],
    keys: Object.values(others).map(String),
  };
}

export function goalOfWrite({ statements, steps }: ExecutionGraph, path: StatePath): Goal {
  const writersOf = (key: string): readonly Statement[] =>
    statements.filter(({ writes }) => writes.includes(`.${key}`));
  const at = path.findLastIndex((key) => key !== PRIVATE_FIELDS && writersOf(key).length > 0);
  const field = path.slice(0, path[0] === PRIVATE_FIELDS ? 2 : 1);
  // A write through an alias or through `ctx` names no field, but may have been seen.
  const seen = steps.filter(({ changes }) => changes.some((change) => overlaps(change.path, at > 0 ? path : field)));
  const appends = path[0] === 'log' ? statements.filter(({ reads }) => reads.includes('.append')) : [];
  return {
    statements: [...writersOf(path[at] ?? ''), ...appends, ...seen.map(({ statement }) => statement)],
    keys: path.filter((_, i) => i >= field.length && i !== at),
  };
}

/** Returns the guard that came closest to a goal, or else a statement that ran without the wanted effect. */
export function missedChance(graph: ExecutionGraph, goal: Goal, range: SearchRange): readonly Link[] {
  const levels = levelsOf(graph.statements, goal.statements);
  const scored = graph.steps.slice(range.after + 1, range.before).flatMap((step) => {
    if (step.node !== range.node) return [];
    const { statement } = step;
    const level = levels.findIndex((statements) => skippedBy(graph, step, statements));
    const skipped = skippedBy(graph, step, levels[level] ?? []);
    if (!skipped && !goal.statements.includes(statement)) return [];
    // A loop that has ended has not decided about any item, so it ranks below the guards in its body.
    const distance = statement.isLoop ? Infinity : Math.abs(statement.offset - (skipped ?? statement).offset);
    return {
      step,
      skipped,
      order: [-keyCount(graph, step, goal.keys), Number(!skipped), level, distance, -step.index],
    };
  });
  const [best] = scored.sort((a, b) => compareKeys(a.order, b.order));
  return best ? [{ step: best.step, skipped: best.skipped }] : [];
}

/** Returns the first of the statements that a step kept from running. */
export function skippedBy(graph: ExecutionGraph, step: Step, statements: readonly Statement[]): Statement | undefined {
  const { kind, branches } = step.statement;
  if (!branches) return undefined;
  const ranges = (kind === 'subject' ? hasItems(graph, step) : step.isTruthy) ? branches.whenTrue : branches.whenFalse;
  return statements.find((one) => one !== step.statement && isInRanges(one, ranges));
}

function hasItems(graph: ExecutionGraph, step: Step): boolean {
  const next = graph.nextInCall(step);
  return next?.statement.kind === 'item' && next.statement.offset === step.statement.offset;
}

/** Lists the statements, then those that call their functions, and so on. */
function levelsOf(all: readonly Statement[], direct: readonly Statement[]): readonly (readonly Statement[])[] {
  const levels = [direct];
  for (let depth = 0; depth < HELPER_DEPTH_MAX; depth++) {
    const functions = new Set(levels[depth]?.map((statement) => statement.function));
    levels.push(all.filter(({ reads }) => reads.some((name) => functions.has(name))));
  }
  return levels;
}

function keyCount(graph: ExecutionGraph, step: Step, keys: readonly string[]): number {
  if (keys.length === 0) return 0;
  const recent = graph
    .stepsOfCall(step.call)
    .filter(({ index, nth }) => index <= step.index && (nth === step.nth || step.times === 1))
    .slice(-KEY_STEPS_MAX);
  const values = new Set(recent.flatMap(({ operands }) => operands.flatMap(({ key, path = [] }) => [key, ...path])));
  return keys.filter((key) => values.has(key)).length;
}
