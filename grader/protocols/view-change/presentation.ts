import { short } from '../../harness/kernel/short.ts';
import type { Message } from '../../harness/node/node.ts';
import type { DiagramAdapter } from '../../harness/protocol/diagram-adapter.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { defineFormatter } from '../../harness/protocol/define.ts';
import { requestKey } from '../pbft/accessors.ts';
import { pbftDiagram } from '../pbft/diagram.ts';
import { pbftFormatter } from '../pbft/formatter.ts';
import {
  isCheckpointVote,
  isNewView,
  isViewChange,
  type PreparedCertificate,
  type ViewPrePrepare,
} from './messages.ts';
import type { Replica } from './state.ts';
import type { PbftTypes } from '../pbft/trace-types.ts';

interface ViewChangeTypes extends PbftTypes {
  readonly state: Readonly<Replica>;
}

export function describeView({ status, view }: StateCopy): string {
  return `${status === 'normal' ? 'in' : 'changing to'} view ${short(view)}`;
}

const formatProposal = ({ seq, request }: ViewPrePrepare): string =>
  `${seq}: ${request ? requestKey(request) : 'null'}`;

const formatCertificate = ({ prePrepare }: PreparedCertificate): string =>
  `${formatProposal(prePrepare)} in view ${prePrepare.view}`;

function describeMessage(message: Message): string | undefined {
  if (isCheckpointVote(message)) return `checkpoint(seq ${message.seq})`;
  if (isViewChange(message)) {
    const { view, checkpoint, prepared, signer } = message;
    return `view-change(view ${view}, checkpoint ${checkpoint.seq}, prepared [${prepared.map(formatCertificate).join(', ')}]) by ${signer}`;
  }
  if (!isNewView(message)) return undefined;
  const { view, viewChanges, prePrepares } = message;
  return `new-view(view ${view}, from ${viewChanges.map(({ signer }) => signer).join(' ') || 'no replica'}, [${prePrepares.map(formatProposal).join(', ')}])`;
}

const changesView = ({ changed }: StepEvent): boolean => changed.includes('view') || changed.includes('status');

function describeChanges(step: StepEvent<ViewChangeTypes>): string[] {
  const { node, before, after, changed } = step;
  const lines = changesView(step) ? [`is ${describeView(after)}`] : [];
  if (changed.includes('prepared')) {
    const known = before.prepared.map(formatCertificate);
    lines.push(
      ...after.prepared
        .map(formatCertificate)
        .filter((text) => !known.includes(text))
        .map((text) => `has prepared ${text}`),
    );
  }
  if (changed.includes('checkpoint')) lines.push(`has a stable checkpoint at ${after.checkpoint.seq}`);
  if (changed.includes('lastExecuted')) lines.push(`lastExecuted ${before.lastExecuted} → ${after.lastExecuted}`);
  return lines.map((line) => `  ${node} ${line}`);
}

function coverageLabels(step: StepEvent): string[] {
  const { event, after } = step;
  if (!changesView(step) || after['status'] !== 'normal' || event.kind !== 'message' || !isNewView(event.message))
    return [];
  const { prePrepares, viewChanges } = event.message;
  return [
    'views entered',
    ...prePrepares.map(({ request }) => (request ? 'requests carried over' : 'null requests')),
    ...(viewChanges.some(({ checkpoint }) => checkpoint.seq > 0) ? ['views from a checkpoint'] : []),
  ];
}

/** Normal operation's messages fall through to PBFT's formatter. */
export const viewChangeFormatter = defineFormatter<ViewChangeTypes>({
  toldFields: ['view', 'status', 'prepared', 'checkpoint', 'lastExecuted'],
  freeFields: [...pbftFormatter.freeFields, 'slots', 'timeoutMs', 'timerMs', 'timerStarts', 'viewEntries'],
  disk: pbftFormatter.disk,
  changes: describeChanges,
  isTurningPoint: (step) => changesView(step) || step.changed.includes('lastExecuted'),
  reached: coverageLabels,
  message: describeMessage,
});

export const viewChangeDiagram: DiagramAdapter = {
  fields: (state, eraOf) => {
    const { status, checkpoint, prepared } = state as Partial<Replica>;
    const cells = prepared?.map(({ prePrepare: { seq, view } }) => ({ text: String(seq), era: eraOf(`view ${view}`) }));
    return {
      status,
      ...pbftDiagram.fields(state, eraOf),
      checkpoint: checkpoint && String(checkpoint.seq),
      prepared: cells?.length === 0 ? '–' : cells,
    };
  },
  standing: (state, eraOf, node) => {
    const standing = pbftDiagram.standing(state, eraOf, node);
    return standing && state['status'] === 'changing'
      ? { ...standing, role: 'runs', text: describeView(state) }
      : standing;
  },
  summary: (state, eraOf, node) => {
    const summary = pbftDiagram.summary?.(state, eraOf, node);
    return state['status'] === 'changing' ? { ...summary, role: 'changing view' } : summary;
  },
  outcomes: (step) => (changesView(step) ? [`is now ${describeView(step.after)}`] : []),
  label: (message) => {
    if (isViewChange(message)) return `view-change ${message.view} (${message.prepared.length} prepared)`;
    return isNewView(message) ? `new-view ${message.view} (${message.prePrepares.length} proposed)` : undefined;
  },
};
