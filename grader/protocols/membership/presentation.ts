import { isRecord } from '../../harness/kernel/plain.ts';
import type { ProtocolAdapter } from '../../harness/protocol/adapter.ts';
import type { StalledRun, StuckNode } from '../../harness/protocol/stall.ts';
import { action } from '../../harness/protocol/state-change.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { Subject } from '../../harness/trace/subject.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { raftAdapter } from '../raft/adapter.ts';
import { raftOutcomes, raftSummary } from '../raft/cluster-view.ts';
import { explainRaftStall } from '../raft/stall.ts';
import { configurationAt, formatConfiguration, formatMembers } from './configuration.ts';
import { isChangeRequest } from './parts.ts';
import type { Configuration, MembershipEntry, MembershipTypes } from './state.ts';

const configurationOf = (state: StateCopy): Configuration => state['configuration'] as Configuration;

const storedConfigurationOf = (disk: StateCopy): Configuration => configurationAt(disk as MembershipTypes['disk']);

/** Which servers count depends on the configurations of the servers involved, whatever the violation. */
export const configurationSubject: Subject = { read: (state) => storedConfigurationOf(state).servers };

/** Whether the configuration changed, other than by loading the initial one at startup. */
function isReconfiguration({ event, changed, after }: StepEvent): boolean {
  return changed.includes('configuration') && (event.kind !== 'start' || configurationOf(after).index > 0);
}

function coverageLabels(step: StepEvent): string[] {
  if (step.event.kind === 'start' || !isReconfiguration(step)) return [];
  const [old, now] = [configurationOf(step.before), configurationOf(step.after)];
  if (now.index < old.index) return ['configurations reverted'];
  if (step.after['role'] !== 'leader') return [];
  return [now.servers.length > old.servers.length ? 'servers added' : 'servers removed'];
}

/** Adds configurations to Raft's descriptions. Messages and replies fall through to Raft's adapter. */
export const membershipAdapter: ProtocolAdapter = {
  toldFields: [...raftAdapter.toldFields, 'configuration'],
  freeFields: raftAdapter.freeFields,
  value: (field, value) =>
    (field === 'configuration' || field === 'baseConfiguration') && isRecord(value)
      ? formatConfiguration(value as Readonly<Configuration>)
      : undefined,
  disk: (disk) => `${raftAdapter.disk(disk)}, members ${formatMembers(storedConfigurationOf(disk).servers)}`,
  changes: (step) => [
    ...raftAdapter.changes(step),
    ...(isReconfiguration(step)
      ? [action(`uses configuration ${formatConfiguration(configurationOf(step.after))}`)]
      : []),
  ],
  headlineField: (step) => (isReconfiguration(step) ? 'configuration' : raftAdapter.headlineField?.(step)),
  isTurningPoint: (step) => isReconfiguration(step) || raftAdapter.isTurningPoint(step),
  isProgress: (step) => raftAdapter.isProgress?.(step) === true,
  reached: (step) => [...raftAdapter.reached(step), ...coverageLabels(step)],
  message: () => undefined,
  request: (message) =>
    isChangeRequest(message) ? `${message.type === 'AddServer' ? 'add' : 'remove'} ${message.server}` : undefined,
  applied: ({ index, entry }) => {
    const command = (entry as Partial<MembershipEntry> | null | undefined)?.command;
    return command?.op === 'configure'
      ? `applies entry ${index}, the configuration ${formatMembers(command.servers)}`
      : undefined;
  },
  standing: raftAdapter.standing,
  summary: (state, eraOf, node) => {
    const summary = raftSummary(state, eraOf, node);
    const members = 'configuration' in state ? configurationOf(state) : storedConfigurationOf(state);
    const note = `members ${formatMembers(members.servers)}`;
    return { ...summary, note, keyNote: note, peerNotes: undefined };
  },
  outcomes: (step) => [
    ...raftOutcomes(step),
    ...(isReconfiguration(step) ? [`uses the members ${formatMembers(configurationOf(step.after).servers)}`] : []),
  ],
  fields: (state, eraOf) => {
    const isRunning = 'configuration' in state && configurationOf(state).servers.length > 0;
    const configuration = isRunning ? configurationOf(state) : storedConfigurationOf(state);
    return { ...raftAdapter.fields(state, eraOf), members: formatConfiguration(configuration) };
  },
};

/** Adds the configuration that the stuck server uses, because it decides which servers form a majority. */
export function explainMembershipStall(run: StalledRun<MembershipTypes>): StuckNode | undefined {
  const stuck = explainRaftStall(run);
  const server = run.reachable.find(({ id }) => id === stuck?.node);
  if (!stuck || !server) return stuck;
  const configuration = `${server.id} uses the configuration ${formatConfiguration(server.state.configuration)}.`;
  return { ...stuck, situation: [...stuck.situation, configuration] };
}
