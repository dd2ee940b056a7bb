import { operandOf, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import type { Link } from '../chain/link.ts';
import { sourceOf } from '../recorder/describe-statement.ts';
import { isInRanges, operandsOf, type Expression } from '../recorder/statements.ts';
import { codeOf, expressionsOf, lineOf, type Suspect } from './slip.ts';

/** Finds a step that ended a `case`, after which the next case ran too. */
export function fallThroughsAt(graph: ExecutionGraph, step: Step): readonly Suspect[] {
  const next = graph.nextInCall(step);
  return graph.statements.flatMap(({ cases = [], branches }) =>
    cases.flatMap(({ range, detour, nextLine }): Suspect | [] =>
      next &&
      isInRanges(step.statement, [range]) &&
      next.statement.offset >= range[1] &&
      isInRanges(next.statement, branches?.controlled)
        ? {
            step,
            slip: { kind: 'fall-through', line: step.statement.line, otherLine: nextLine },
            context: [{ step: next }],
            correction: { slot: detour },
          }
        : [],
    ),
  );
}

/** Finds the `return` by which a guard left a loop, and so skipped what is missing. */
export function returnsInLoopAt(graph: ExecutionGraph, { step: guard, skipped }: Link): readonly Suspect[] {
  if (!skipped || guard.statement.kind !== 'condition') return [];
  const step = graph.endOf(guard.call);
  const { detour, line } = step?.statement ?? {};
  if (!step || detour === undefined || line === undefined || graph.guardsOf(step)[0] !== guard) return [];
  return [
    {
      step,
      slip: { kind: 'return-in-loop', line },
      note: line === guard.statement.line ? undefined : 'this also ends the loop',
      context: [{ step: guard }],
      correction: { slot: detour },
      repeats: guard,
    },
  ];
}

/** Finds a step that removed an item from an array over which a loop was iterating. */
export function removalsInLoopAt(graph: ExecutionGraph, step: Step): readonly Suspect[] {
  const removal = expressionsOf(step).find(
    (one) => one.kind === 'call' && /^(splice|shift)$/.test(one.operator ?? '') && operandOf(step, one),
  );
  const [array] = removal ? operandsOf(removal) : [];
  if (!array) return [];
  const slip = { kind: 'removal-in-loop', line: lineOf(step, removal), code: codeOf(array) } as const;
  const { detour } = step.statement;
  if (detour !== undefined) return [{ step, slip, correction: { slot: detour } }];
  const path = operandOf(step, array)?.path?.join();
  const isSame = ([loop, iterated]: Iteration): boolean =>
    path === undefined ? sourceOf(iterated) === sourceOf(array) : operandOf(loop, iterated)?.path?.join() === path;
  const slot = iterationsAround(graph, step).find(isSame)?.[1].slot;
  return slot === undefined ? [] : [{ step, slip, correction: { slot } }];
}

type Iteration = readonly [loop: Step, collection: Expression];

/** Lists the `for…of` loops and `forEach` calls during which a step ran, also in its callers. */
function iterationsAround(graph: ExecutionGraph, step: Step): readonly Iteration[] {
  const loops = graph.guardsOf(step).flatMap((loop): Iteration[] => {
    const { kind, isLoop, expression } = loop.statement;
    return kind === 'subject' && isLoop && expression ? [[loop, expression]] : [];
  });
  const { caller } = step;
  if (!caller) return loops;
  const calls = expressionsOf(caller)
    .filter(({ operator }) => operator === 'forEach')
    .flatMap((call) => operandsOf(call).slice(0, 1))
    .map((collection): Iteration => [caller, collection]);
  return [...loops, ...calls, ...iterationsAround(graph, caller)];
}
