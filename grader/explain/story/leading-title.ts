import { eraRoleOf, summaryOf } from '../diagram/node-state.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';

/** Returns a phrase such as `the leader of term 2`, if the node leads. */
export function leadingTitleOf(state: StateCopy, node: NodeId): string | undefined {
  const eras: string[] = [];
  const standing = eraRoleOf(state, (name) => eras.push(name) - 1, node);
  const summary = summaryOf(state, () => 0, node);
  // Without a log, the role follows from the view or round, which every message names.
  if (standing?.role !== 'leads' || !summary?.log) return undefined;
  return `the ${summary.role ?? 'leader'} of ${eras[standing.era]}`;
}

export function startsLeading({ node, before, after }: StepEvent): boolean {
  const title = leadingTitleOf(after, node);
  return title !== undefined && title !== leadingTitleOf(before, node);
}
