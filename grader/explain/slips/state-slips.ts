import type { ExecutionGraph, Step } from '../chain/execution-graph.ts';
import { inputsOf } from '../chain/inputs-of.ts';
import type { ReachedLink } from '../chain/link.ts';
import { sourceOf } from '../recorder/describe-statement.ts';
import { overlaps, type StatePath } from '../recorder/state-paths.ts';
import { variableOf } from '../recorder/statements.ts';
import { codeOf, expressionsOf, lineOf, type Suspect } from './slip.ts';

/** Finds a call of `ctx.now()` on which a later change of the state machine depends. */
export function replicatedTimesAt(link: ReachedLink): readonly Suspect[] {
  const { step } = link;
  const call = expressionsOf(step).find((one) => one.kind === 'call' && sourceOf(one).endsWith('.now()'));
  let user: ReachedLink | undefined = link;
  while (user && !user.step.changes.some(({ path }) => path[0] === 'machine')) user = user.parent;
  if (call?.slot === undefined || !user) return [];
  const slip = { kind: 'replicated-time', line: lineOf(step, call), otherLine: user.step.statement.line } as const;
  return [{ step, slip, context: [{ step: user.step }], correction: { slot: call.slot } }];
}

/**
 * Finds a variable that was computed from the state before an `await`, during which that state changed. Such a value is
 * often wanted. So it must be a plain copy whose current value can be tried in its place.
 */
export function staleReadsAt(graph: ExecutionGraph, step: Step): readonly Suspect[] {
  return expressionsOf(step).flatMap((use): Suspect | [] => {
    const name = variableOf(use);
    const [read] = name === undefined ? [] : graph.assignmentsOf(step, name);
    if (read?.statement.kind !== 'definition') return [];
    const between = graph.steps.slice(read.index + 1, step.index + 1).filter(({ root }) => root === step.root);
    const paths = pathsReadBy(read);
    const isRead = ({ path }: { readonly path: StatePath }): boolean => paths.some((one) => overlaps(one, path));
    const wait = between.find((one) => one !== step && one.changesMeanwhile.some(isRead));
    const change = wait?.changesMeanwhile.find(isRead);
    if (!wait || !change || change.path[0] === 'machine') return [];
    const isChanged = (path: StatePath): boolean => overlaps(path, change.path);
    const isChecked = (one: Step): boolean =>
      one.index > wait.index && one.statement.kind === 'condition' && pathsReadBy(one).some(isChanged);
    if (between.some(isChecked)) return [];
    const path = paths.find(isChanged) ?? [];
    const slip = {
      line: lineOf(step, use),
      code: codeOf(use),
      field: path.join('.'),
      value: change.text,
      otherLine: read.statement.line,
      waitLine: wait.statement.line,
    };
    const suspect = { step, context: [{ step: read }, { step: wait, note: `while it waits, ${change.text}` }] };
    if (read.statement.expression?.kind !== 'name' || !read.statement.variables || use.slot === undefined) return [];
    return {
      ...suspect,
      slip: { kind: 'stale-read', ...slip },
      correction: { slot: use.slot, path },
    };
  });
}

function pathsReadBy(step: Step): readonly StatePath[] {
  const { expression } = step.statement;
  const inputs = expression ? inputsOf(step, expression, [], false) : [];
  return inputs.flatMap((input) => (input.kind === 'state' && !input.isKey ? [input.path] : []));
}
