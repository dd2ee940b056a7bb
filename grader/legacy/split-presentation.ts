/** Converts between a protocol's adapter and the formatter and diagram adapter that it had until version 1.1. */
import type { ProtocolAdapter, ReplyText } from '../harness/protocol/adapter.ts';
import type { DiagramAdapter } from '../harness/protocol/diagram-adapter.ts';
import type { ProtocolPresentation } from '../harness/protocol/presentation.ts';
import { formatChange, type StateChange } from '../harness/protocol/state-change.ts';
import type { Presentation, Telling, TraceFormatter } from '../harness/protocol/trace-formatter.ts';
import type { StepEvent } from '../harness/trace/typed-events.ts';
import { guessChange } from './guess-change.ts';

const diagramMembers = [
  'fields',
  'standing',
  'explains',
  'label',
  'replyLabel',
  'vote',
  'acceptance',
  'summary',
  'outcomes',
  'token',
  'replyToken',
] as const;

export function presentationOfTelling({ knows, lore, look, read }: Telling): Presentation {
  return { recognizes: knows, formatter: lore, diagram: look, observe: read };
}

/** A presentation may have both shapes, if it copies a shipped one and replaces its formatter or its diagram. */
export function withAdapter(presentation: ProtocolPresentation | Presentation): ProtocolPresentation {
  const { formatter, diagram, ...rest } = {
    ...('adapter' in presentation && splitAdapter(presentation.adapter)),
    ...presentation,
  } as Presentation;
  const { changes, briefChanges, rawChanges, message, reply, ...unchanged } = formatter;
  const { applied: appliedOutcome, ...drawing } = diagram;
  const adapter: ProtocolAdapter = {
    ...unchanged,
    ...drawing,
    appliedOutcome,
    changes: (step) => parseChanges(step, changes.call(formatter, step)),
    ...(briefChanges && {
      briefChanges: (step, names) => parseChanges(step, briefChanges.call(formatter, step, names)),
    }),
    ...(rawChanges && { rawChanges: (step) => parseChanges(step, rawChanges(step)) }),
    message: (content, sender) => withoutSignature(message.call(formatter, content), sender),
    reply: (request, content) => {
      const text = reply?.call(formatter, request, content);
      return text && parseReply(text, message.call(formatter, request));
    },
  };
  return { ...rest, adapter };
}

/** Returns the two halves that a course's protocol may import from a shipped one. */
export function splitAdapter(adapter: ProtocolAdapter): Pick<Presentation, 'formatter' | 'diagram'> {
  const { changes, briefChanges, rawChanges, reply, appliedOutcome, ...rest } = adapter;
  const membersOf = (isDrawing: boolean): object =>
    Object.fromEntries(
      Object.entries(rest).filter(([name]) => diagramMembers.some((one) => one === name) === isDrawing),
    );
  const linesOf = ({ node }: StepEvent, list: readonly StateChange[]): string[] =>
    list.map((change) => `  ${formatChange(node, change)}`);
  return {
    formatter: {
      ...(membersOf(false) as TraceFormatter),
      changes: (step) => linesOf(step, changes(step)),
      ...(briefChanges && { briefChanges: (step, names) => linesOf(step, briefChanges(step, names)) }),
      ...(rawChanges && { rawChanges: (step) => linesOf(step, rawChanges(step)) }),
      reply: (request, content) => {
        const described = reply?.(request, content);
        return typeof described === 'object' ? `${described.text} for ${described.request}` : described;
      },
    },
    diagram: { ...(membersOf(true) as DiagramAdapter), ...(appliedOutcome && { applied: appliedOutcome }) },
  };
}

function parseChanges({ node }: StepEvent, lines: readonly string[]): readonly StateChange[] {
  return lines
    .map((line) => line.trim())
    .map((text) => (text.startsWith(`${node} `) ? guessChange(text.slice(node.length + 1)) : { kind: 'remark', text }));
}

function withoutSignature(text: string | undefined, sender: string | undefined): string | undefined {
  return sender !== undefined && text?.endsWith(`) by ${sender}`) ? text.slice(0, -` by ${sender}`.length) : text;
}

function parseReply(text: string, request: string | undefined): ReplyText {
  return request !== undefined && text.endsWith(` for ${request}`)
    ? { text: text.slice(0, -` for ${request}`.length), request }
    : text;
}
