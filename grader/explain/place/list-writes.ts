import { isInside, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import { followLinks } from '../chain/follow-links.ts';
import type { Link } from '../chain/link.ts';
import type { FoundWrite } from './find-writes.ts';
import { listCall, type FailureListing } from './list-call.ts';
import { indentOf, type ListedLine } from './listed-line.ts';

/** The condition above a write is folded before the key lines of the listed call. */
const GUARD_RANK = 5;

/** Adds the lines that wrote some values, unless they are listed, and the line that reads each leftover. */
export function withWrites(
  graph: ExecutionGraph,
  listings: readonly FailureListing[],
  writes: readonly FoundWrite[],
  source: readonly string[],
): readonly FailureListing[] {
  let all = listings;
  const keep = (step: Step, listing: () => FailureListing, change: (line: ListedLine) => Partial<ListedLine>): void => {
    if (!isListed(all, step)) all = [...all, listing()];
    all = all.map((one) => ({
      ...one,
      lines: one.lines.map((line) => {
        const { isContext: _, ...key } = line;
        return hasStep(line, step) ? { ...key, ...change(line), isKept: true } : line;
      }),
    }));
  };
  for (const write of writes) {
    const { reader, leftover, step, note } = write;
    if (leftover)
      keep(
        reader.step,
        () => listReader(graph, write, source),
        () => ({ leftover: write }),
      );
    keep(
      step,
      () => ({ ...listAround(write.graph, { step, note }, source, true), write }),
      (line) => (line.isContext ? { notes: [note] } : {}),
    );
  }
  return all;
}

export function listReader(graph: ExecutionGraph, { reader }: FoundWrite, source: readonly string[]): FailureListing {
  return { ...listAround(graph, reader, source, false), isAside: true };
}

export function isListed(listings: readonly FailureListing[], step: Step): boolean {
  return listings.some(({ lines }) => lines.some((line) => hasStep(line, step)));
}

/** A callback that is written inside a statement has no line of its own. */
function hasStep({ executions }: ListedLine, step: Step): boolean {
  const { caller, statement } = step;
  const isInline = caller && caller.statement.line <= statement.line && statement.line <= caller.statement.lastLine;
  return executions.includes(step) || (isInline === true && executions.includes(caller));
}

/** Lists a link's line, and with `hasGuard` the condition that let it run. */
function listAround(graph: ExecutionGraph, link: Link, source: readonly string[], hasGuard: boolean): FailureListing {
  const entry = functionEntryOf(graph, link.step);
  const links = followLinks(graph, [link], ({ step }) => isInside(step, entry));
  const lines = listCall(graph, entry, links, { source, closed: [] })[0]?.lines ?? [];
  const indentAt = ({ statement }: Step): number => indentOf(source[statement.line - 1]);
  const guard = graph.guardsOf(link.step).find((step) => hasGuard && indentAt(step) <= indentAt(link.step));
  const wanted = lines.filter((line) => hasStep(line, link.step) || (guard && hasStep(line, guard)));
  return { entry, lines: wanted.map(({ callsHelper: _, ...line }) => ({ ...line, rank: GUARD_RANK })) };
}

/** A callback belongs to the function around it. */
function functionEntryOf(graph: ExecutionGraph, step: Step): Step {
  const [entry = step] = graph.stepsOfCall(step.call);
  const outer = step.caller && functionEntryOf(graph, step.caller);
  return outer?.statement.function === step.statement.function && outer.statement !== entry.statement ? outer : entry;
}
