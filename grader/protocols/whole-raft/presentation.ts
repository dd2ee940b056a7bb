import { short } from '../../harness/kernel/short.ts';
import type { Message } from '../../harness/node/node.ts';
import { defineFormatter } from '../../harness/protocol/define.ts';
import type { DiagramAdapter } from '../../harness/protocol/diagram-adapter.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { isLeaderReport, isWrappedEntry, isWrappedMessage, type WholeRaftTypes } from './trace-types.ts';

type Step = StepEvent<WholeRaftTypes>;

const isOwnField = (field: string): boolean => field !== '$status' && field !== '$durable';

function describeMessage(message: Message): string | undefined {
  if (!isWrappedMessage(message)) return undefined;
  const { type, ...fields } = message.$message;
  return `${type}(${short(fields)})`;
}

const isElection = ({ before, after }: Step): boolean => after.$status?.isLeader === true && !before.$status?.isLeader;

export const wholeRaftFormatter = defineFormatter<WholeRaftTypes>({
  toldFields: [],
  freeFields: [],
  disk: (state) => (state.$durable ?? []).map((field) => `${field} ${short(state[field])}`).join(', ') || 'nothing',
  changes: ({ node, before, after, changed }) =>
    changed.filter(isOwnField).map((field) => `  ${node} ${field} ${short(before[field])} → ${short(after[field])}`),
  isTurningPoint: isElection,
  reached: (step) => (isElection(step) ? ['elections won'] : []),
  message: describeMessage,
  reply: (request, reply) => (isWrappedMessage(request) ? `reply ${short(reply)} for ${request.type}` : undefined),
  applied: ({ index, entry }) => (isWrappedEntry(entry) ? `applies entry ${index}: ${short(entry.$entry)}` : undefined),
  decided: (value) => (isLeaderReport(value) ? `leads term ${value.$leads}` : undefined),
});

export const wholeRaftDiagram: DiagramAdapter = {
  fields: (state) =>
    Object.fromEntries(
      Object.keys(state).flatMap((field) => (isOwnField(field) ? [[field, short(state[field])]] : [])),
    ),
  standing: ({ $status }: WholeRaftTypes['state'], eraOf) => {
    if (!$status) return undefined;
    const term = `term ${$status.term}`;
    return $status.isLeader
      ? { era: eraOf(term), role: 'leads', text: `leads ${term}` }
      : { era: eraOf(term), role: 'follows', text: term };
  },
  label: (message) => (isWrappedMessage(message) ? message.type : undefined),
  replyLabel: (request) => (isWrappedMessage(request) ? `${request.type} reply` : undefined),
};
