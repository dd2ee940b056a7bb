import { describeLink } from '../chain/describe-link.ts';
import type { ExecutionGraph } from '../chain/execution-graph.ts';
import { isPassedCheck, passesOn, type ReachedLink } from '../chain/link.ts';
import type { ListedLine } from './listed-line.ts';

const LINES_MAX = 5;

/** Lists the lines that are nearest to the wrong fact, in the order in which they produced their values. */
export function listChain(graph: ExecutionGraph, links: readonly ReachedLink[]): readonly ListedLine[] {
  const lines: ListedLine[] = [];
  for (const link of links) {
    if (lines.length === LINES_MAX) break;
    const { step, parent } = link;
    if (step.statement.kind === 'entry' || (parent && passesOn(link)) || (link.distance > 1 && isPassedCheck(link)))
      continue;
    const { line, note } = describeLink(graph, link);
    const isListed = lines.some((other) => other.step.statement.line === step.statement.line);
    if (!isListed && (note || !parent)) lines.push({ step, line, note, depth: 0, rank: lines.length });
  }
  return lines.sort((a, b) => graph.completionOf(a.step) - graph.completionOf(b.step));
}
