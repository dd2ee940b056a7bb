import { signatureText } from '../../harness/protocol/adapter.ts';
import { short } from '../../harness/kernel/abridged-text.ts';
import type { Message } from '../../harness/node/node.ts';
import { defineAdapter } from '../../harness/protocol/define.ts';
import { action, fieldChange, type StateChange } from '../../harness/protocol/state-change.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { requestKey } from '../pbft/accessors.ts';
import { pbftAdapter } from '../pbft/adapter.ts';
import type { PbftTypes } from '../pbft/trace-types.ts';
import {
  isCheckpointVote,
  isNewView,
  isViewChange,
  type PreparedCertificate,
  type ViewPrePrepare,
} from './messages.ts';
import type { Replica } from './state.ts';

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

function describeMessage(message: Message, sender?: string): string | undefined {
  if (isCheckpointVote(message)) return `checkpoint(seq ${message.seq})`;
  if (isViewChange(message)) {
    const { view, checkpoint, prepared, signer } = message;
    return `view-change(view ${view}, checkpoint ${checkpoint.seq}, prepared [${prepared.map(formatCertificate).join(', ')}])${signatureText(signer, sender)}`;
  }
  if (!isNewView(message)) return undefined;
  const { view, viewChanges, prePrepares } = message;
  return `new-view(view ${view}, from ${viewChanges.map(({ signer }) => signer).join(' ') || 'no replica'}, [${prePrepares.map(formatProposal).join(', ')}])`;
}

const changesView = ({ changed }: StepEvent): boolean => changed.includes('view') || changed.includes('status');

function describeChanges(step: StepEvent<ViewChangeTypes>): StateChange[] {
  const { before, after, changed } = step;
  const changes = changesView(step) ? [action(`is ${describeView(after)}`)] : [];
  if (changed.includes('prepared')) {
    const known = before.prepared.map(formatCertificate);
    changes.push(
      ...after.prepared
        .map(formatCertificate)
        .filter((text) => !known.includes(text))
        .map((text) => action(`has prepared ${text}`)),
    );
  }
  if (changed.includes('checkpoint')) changes.push(action(`has a stable checkpoint at ${after.checkpoint.seq}`));
  if (changed.includes('lastExecuted'))
    changes.push(fieldChange('lastExecuted', before.lastExecuted, after.lastExecuted));
  return changes;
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

/** Normal operation's messages fall through to PBFT's adapter. */
export const viewChangeAdapter = defineAdapter<ViewChangeTypes>({
  toldFields: ['view', 'status', 'prepared', 'checkpoint', 'lastExecuted'],
  freeFields: [...pbftAdapter.freeFields, 'slots', 'timeoutMs', 'timerMs', 'timerStarts', 'viewEntries'],
  disk: pbftAdapter.disk,
  changes: describeChanges,
  isTurningPoint: (step) => changesView(step) || step.changed.includes('lastExecuted'),
  reached: coverageLabels,
  message: describeMessage,
  fields: (state, eraOf) => {
    const { status, checkpoint, prepared } = state as Partial<Replica>;
    const cells = prepared?.map(({ prePrepare: { seq, view } }) => ({
      text: String(seq),
      era: eraOf(`view ${view}`, view),
    }));
    return {
      status,
      ...pbftAdapter.fields(state, eraOf),
      checkpoint: checkpoint && String(checkpoint.seq),
      prepared: cells?.length === 0 ? '–' : cells,
    };
  },
  standing: (state, eraOf, node) => {
    const standing = pbftAdapter.standing(state, eraOf, node);
    return standing && state['status'] === 'changing'
      ? { ...standing, role: 'runs', text: describeView(state) }
      : standing;
  },
  summary: (state, eraOf, node) => {
    const summary = pbftAdapter.summary?.(state, eraOf, node);
    return state['status'] === 'changing' ? { ...summary, role: 'changing view' } : summary;
  },
  outcomes: (step) => (changesView(step) ? [`is now ${describeView(step.after)}`] : []),
  label: (message) => {
    if (isViewChange(message)) return `view-change ${message.view} (${message.prepared.length} prepared)`;
    return isNewView(message) ? `new-view ${message.view} (${message.prePrepares.length} proposed)` : undefined;
  },
});
