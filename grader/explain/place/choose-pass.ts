import type { ExecutionGraph, Step } from '../chain/execution-graph.ts';
import type { PathLine } from '../recorder/call-path.ts';
import { isInRanges, type Statement } from '../recorder/statements.ts';

/** One way through a call: a single iteration of each loop, and a single call of each callback. */
export interface Pass {
  readonly steps: readonly Step[];
  /** By the step that begins an iteration, or that calls a callback, if there were several. */
  readonly iterations: ReadonlyMap<Step, NonNullable<PathLine['iteration']>>;
}

/** Returns how near a step, or anything that it called, is to the failure. Lower is nearer. */
export type RankOf = (step: Step) => number;

/** Chooses the pass through the call that begins at `entry` which is nearest to the failure, or else the last one. */
export function choosePass(graph: ExecutionGraph, entry: Step, rankOf: RankOf): Pass {
  const iterations = new Map<Step, NonNullable<PathLine['iteration']>>();
  const inside = graph.stepsInside(entry);
  const nearestOf = (groups: readonly (readonly Step[])[]): readonly Step[] | undefined => {
    const ranks = groups.map((group) => Math.min(...group.map(rankOf)));
    return Math.min(...ranks) < Infinity ? groups[ranks.indexOf(Math.min(...ranks))] : undefined;
  };
  /** The recording keeps only a statement's first executions. */
  const isCounted = ({ statement, turn, times }: Step): boolean =>
    graph.steps.some((one) => one.statement === statement && one.turn === turn && one.nth === times);
  const label = (step: Step, nth: number, count: number, last: Step): void =>
    void iterations.set(step, { nth, ...(isCounted(last) && { of: count }) });

  const throughLoops = (steps: readonly Step[], loops: readonly Statement[]): readonly Step[] => {
    const [loop, ...others] = loops;
    if (!loop) return steps;
    const all = iterationsOf(steps, loop);
    const whole = all.filter((group) => group.some(({ statement }) => statement !== loop));
    const chosen = nearestOf(all) ?? whole.at(-1) ?? all[0] ?? [];
    const head = chosen.find(({ statement }) => isHeadOf(statement, loop)) ?? chosen[0];
    const last = all.at(-1)?.[0];
    const isOneOfSeveral = whole.length > 1 || !whole.includes(chosen);
    if (head && last && whole.length > 0 && isOneOfSeveral) label(head, all.indexOf(chosen) + 1, whole.length, last);
    const dropped = new Set(all.filter((group) => group !== chosen).flat());
    return throughLoops(
      steps.filter((step) => !dropped.has(step)),
      others,
    );
  };

  const throughCall = (call: number): readonly Step[] => {
    const own = graph.stepsOfCall(call);
    const loops = [...new Set(own.map(({ statement }) => statement).filter(({ isLoop }) => isLoop))];
    const outerFirst = loops.sort((a, b) => bodyStartOf(a) - bodyStartOf(b));
    const passes = splitAtRepetition(throughLoops(own, outerFirst));
    const chosen = nearestOf(passes) ?? passes.at(-1) ?? [];
    const last = passes.at(-1)?.[0];
    const head = chosen.find(({ statement }) => statement === last?.statement);
    if (head && last && passes.length > 1) label(head, passes.indexOf(chosen) + 1, passes.length, last);
    return chosen.flatMap((step) => [step, ...throughCallbacks(step)]);
  };

  const throughCallbacks = (caller: Step): readonly Step[] => {
    const calls = inside.filter((step) => step.caller === caller && isCallbackEntry(step, entry));
    return [...new Set(calls.map(({ statement }) => statement))].flatMap((statement) => {
      const all = calls.filter((step) => step.statement === statement).map(({ call }) => graph.stepsOfCall(call));
      const chosen = nearestOf(all) ?? all.at(-1) ?? [];
      const [first, last] = [chosen[0], all.at(-1)?.[0]];
      if (first && last && all.length > 1) label(first, all.indexOf(chosen) + 1, all.length, last);
      return first ? throughCall(first.call) : [];
    });
  };

  return { steps: throughCall(entry.call), iterations };
}

/** A callback has the name of the function in which it is written. */
function isCallbackEntry({ statement }: Step, entry: Step): boolean {
  return statement.kind === 'entry' && statement.function === entry.statement.function && statement !== entry.statement;
}

function bodyStartOf({ branches }: Statement): number {
  return branches?.controlled[0]?.[0] ?? 0;
}

function isHeadOf(statement: Statement, loop: Statement): boolean {
  return loop.kind === 'subject' ? statement.kind === 'item' && statement.offset === loop.offset : statement === loop;
}

/** Groups the steps of one run of a loop. The test that ends a `while` loop is a group of its own. */
function iterationsOf(steps: readonly Step[], loop: Statement): readonly (readonly Step[])[] {
  const testsLast = loop.offset > bodyStartOf(loop);
  const groups: Step[][] = [];
  for (const step of steps) {
    const isHead = isHeadOf(step.statement, loop);
    if (!isHead && !isInRanges(step.statement, loop.branches?.controlled)) continue;
    const group = groups.at(-1);
    if (!group || (testsLast ? group.at(-1)?.statement === loop : isHead)) groups.push([step]);
    else group.push(step);
  }
  return groups;
}

/** `for (;;)` has no statement of its own, so its iterations show only as repetition. */
function splitAtRepetition(steps: readonly Step[]): readonly (readonly Step[])[] {
  const groups: Step[][] = [];
  for (const step of steps) {
    const group = groups.at(-1);
    const offset = group?.at(-1)?.statement.offset ?? Infinity;
    const isRepeated = step.statement.offset <= offset && group?.some(({ statement }) => statement === step.statement);
    if (!group || isRepeated) groups.push([step]);
    else group.push(step);
  }
  return groups;
}
