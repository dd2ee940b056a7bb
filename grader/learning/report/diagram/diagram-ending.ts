import type { RunEnding } from '../../../explain/run-transcript.ts';
import type { DiagramEnding } from '../../../explain/diagram/diagram.ts';
import type { DrawnRun } from '../../../explain/diagram/draw-run.ts';
import type { ValueNames } from '../../../explain/diagram/value-names.ts';
import { isClient } from '../../../harness/node/node.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { describeClientReply } from '../../../explain/transcript/describe.ts';
import { describeDifference } from '../views/failure/difference.ts';
import { readableText } from '../../../explain/transcript/quoted-values.ts';
import { citeRule } from '../views/failure/rule-text.ts';

/** Describes the failure that ends a drawn run, in the notation of a result's summary and with the diagram's value names. */
export function diagramEndingOf(
  ending: RunEnding,
  { firstRow, rows, lastRowByNode }: DrawnRun,
  { rename }: ValueNames,
  lastEvent: TraceEvent | undefined,
): DiagramEnding {
  const { summary, rule, nodes, isEvent, offendingEntry } = ending;
  const { got, expected } = describeDifference(ending);
  const lastRow = firstRow + rows.length - 1;
  const reply = isEvent && lastEvent ? clientReplyIn(lastEvent) : undefined;
  return {
    summary: rename(readableText(summary)),
    ...(rule && { rule: citeRule(rule) }),
    ...(got !== undefined && { got: rename(got) }),
    ...(expected !== undefined && { expected: rename(expected) }),
    ...(offendingEntry && { offendingEntry }),
    ...(reply && { wrongReply: { ...reply, text: rename(reply.text) } }),
    isEvent,
    causes: [...new Set([lastRow, ...nodes.flatMap((node) => lastRowByNode.get(node) ?? [])])],
  };
}

function clientReplyIn(event: TraceEvent): DiagramEnding['wrongReply'] {
  return event.kind === 'leave' && event.departure.kind === 'answer' && !isClient(event.node)
    ? { server: event.node, text: describeClientReply(event.departure.reply) }
    : undefined;
}
