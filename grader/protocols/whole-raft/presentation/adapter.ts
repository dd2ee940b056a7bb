import { isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import type { Message } from '../../../harness/node/node.ts';
import { defineAdapter } from '../../../harness/protocol/define.ts';
import type { MessageToken } from '../../../harness/protocol/diagram-adapter.ts';
import type { StateChange } from '../../../harness/protocol/state-change.ts';
import { inlineValue } from '../../../harness/protocol/value-text.ts';
import { describeKvReply } from '../../../explain/transcript/describe-kv.ts';
import { logCells } from '../../raft/adapter.ts';
import {
  isLeaderReport,
  isWrappedEntry,
  isWrappedMessage,
  nodeFieldNames,
  type WholeRaftTypes,
  isNewLeader,
} from '../trace-types.ts';
import { diffField } from './diff.ts';
import { countOf, formatMessage, formatValue, formatKey } from './format-value.ts';
import {
  briefChangesOf,
  CHANGES_PER_FIELD_MAX,
  changesOf,
  isElection,
  type Step,
  type StepChanges,
  isServer,
} from './step-changes.ts';

function stateChangesOf({ shown, overflowCount }: Omit<StepChanges, 'omitted'>): readonly StateChange[] {
  const changes = shown.map(({ text }): StateChange => ({ kind: 'field', text }));
  return overflowCount === 0
    ? changes
    : [...changes, { kind: 'remark', text: `… ${countOf(overflowCount, 'more change')}` }];
}

const FIELD_LENGTH_MAX = 48;
const TERMS_MAX = 8;
const LABEL_LENGTH_MAX = 34;
const OFFSET_NAME = /snap|base|offset|start|first|includ|compact|discard|\[0\]\.index/i;

/**
 * Returns the persistent number that seems to say where a compacted log starts. Only its name suggests that, so it is
 * shown under that name, and no index is derived from it.
 */
function logOffsetOf(state: WholeRaftTypes['state']): readonly (readonly [path: string, text: string])[] {
  const membersAt = (path: string, record: object = {}): [string, unknown][] =>
    Object.entries(record).map(([key, value]) => [`${path}.${key}`, value]);
  const [path, offset] =
    (state.$durable ?? [])
      .flatMap((field): [string, unknown][] => {
        const value = state[field];
        if (isLog(value)) return membersAt(`${field}[0]`, value[0]);
        return isRecord(value) ? membersAt(field, value) : [[field, value]];
      })
      .find(([name, value]) => Number.isInteger(value) && OFFSET_NAME.test(name) && !/term/i.test(name)) ?? [];
  return path !== undefined && Number(offset) > 0 ? [[path, formatValue(offset)]] : [];
}

function describeStatusChange({ before, after, changed }: Step): readonly string[] {
  const [old, now] = [before.$status, after.$status];
  if (!old || !now) return [];
  if (isNewLeader(old, now)) return [`becomes the leader of term ${now.term}`];
  const isNewTerm = now.term !== old.term;
  // A persistent field that names a server is most likely the vote.
  const votes = (after.$durable ?? []).filter((field) => isServer(after[field]));
  return [
    ...(old.isLeader && !now.isLeader ? ['steps down'] : []),
    ...(isNewTerm ? [`enters term ${now.term}`] : []),
    ...votes.flatMap((field) => {
      if (changed.includes(field)) return `sets ${field} to ${inlineValue(after[field])}`;
      return isNewTerm ? `has ${field} ${inlineValue(after[field])} as before` : [];
    }),
  ];
}

/** Describes the first field that looks like a log by its entries' terms, because their indexes are unknown. */
function describeLogChange(step: Step): readonly string[] {
  const { field, log } = changedLogOf(step);
  if (isEqual(log, [])) return [`empties ${field}`];
  if (!isLog(log)) return [];
  const terms = [...(log.length > TERMS_MAX ? ['…'] : []), ...log.slice(-TERMS_MAX).map(({ term }) => term)];
  return [`changes ${field} to terms [${terms.join(' ')}]`];
}

function changedLogOf({ before, after, changed }: Step): { readonly field?: string; readonly log?: unknown } {
  const field = changed.find((name) => isLog(before[name]) || isLog(after[name]));
  return field === undefined ? {} : { field, log: after[field] };
}

/** A message with entries carries a value, and one with an empty list is taken for a heartbeat. */
function tokenOf(message: Message): MessageToken | undefined {
  if (!isWrappedMessage(message)) return undefined;
  const values: readonly unknown[] = Object.values(message.$message);
  if (values.some(isLog)) return { kind: 'value', text: message.type };
  return { kind: values.some((value) => isEqual(value, [])) ? 'heartbeat' : 'signal', text: message.type };
}

/** Whether a value is a list of entries that each have a term. Messages, which have a type, are not entries. */
function isLog(value: unknown): value is readonly { readonly term: number }[] {
  const isEntry = (item: unknown): boolean => isRecord(item) && Number.isInteger(item['term']) && !('type' in item);
  return Array.isArray(value) && value.length > 0 && value.every(isEntry);
}

/** Adds as many fields to a name as an arrow has room for. Flags and non-empty lists come first, then the term. */
function labelOf(name: string, content: object): string {
  const fields: readonly (readonly [string, unknown])[] = Object.entries(content).sort(
    ([a], [b]) => Number(b === 'term') - Number(a === 'term'),
  );
  const candidates = [
    ...fields.flatMap(([key, value]) => (typeof value === 'boolean' ? [`${formatKey(key)}: ${value}`] : [])),
    ...fields.flatMap(([key, value]) =>
      Array.isArray(value) && value.length > 0 ? [`${formatKey(key)} × ${value.length}`] : [],
    ),
    ...fields.flatMap(([key, value]) => (typeof value === 'number' ? [`${formatKey(key)}: ${value}`] : [])),
  ];
  const labelWith = (count: number): string => `${name}(${candidates.slice(0, count).join(', ')})`;
  const count = candidates.findLastIndex((_, i) => i === 0 || labelWith(i + 1).length <= LABEL_LENGTH_MAX) + 1;
  return count === 0 ? name : labelWith(count);
}

export const wholeRaftAdapter = defineAdapter<WholeRaftTypes>({
  toldFields: [],
  freeFields: [],
  scratchFields: (state: WholeRaftTypes['state']) =>
    Object.keys(state).filter((field) => !nodeFieldNames.includes(field) && !state.$durable?.includes(field)),
  hiddenFields: nodeFieldNames,
  effectsMax: 6,
  disk: (state) =>
    (state.$durable ?? []).map((field) => `${field} ${formatValue(state[field])}`).join(', ') || 'nothing',
  unwritten: (state, disk) =>
    (state.$durable ?? [])
      .flatMap((field) => diffField(field, disk, state).slice(0, CHANGES_PER_FIELD_MAX))
      .map(({ text }) => text),
  changes: (step) => stateChangesOf(changesOf(step)),
  briefChanges: (step, names) => stateChangesOf(briefChangesOf(step, names)),
  fieldInOutcomes: (step) => {
    const { field, log } = changedLogOf(step);
    return isLog(log) ? field : undefined;
  },
  rawChanges: (step) => stateChangesOf({ shown: changesOf(step).omitted, overflowCount: 0 }),
  headlineField: (step) => changesOf(step).shown[0]?.path[0] as string | undefined,
  isTurningPoint: isElection,
  reached: (step) => (isElection(step) ? ['elections won'] : []),
  message: (message) => (isWrappedMessage(message) ? formatMessage(message.$message) : undefined),
  reply: (request, reply) =>
    isWrappedMessage(request) ? { text: formatValue(reply), request: formatMessage(request.$message) } : undefined,
  applied: ({ index, entry, result }) => {
    if (!isWrappedEntry(entry)) return undefined;
    const outcome = describeKvReply(result);
    return `applies entry ${index}: ${formatValue(entry.$entry)}${outcome === undefined ? '' : ` → ${outcome}`}`;
  },
  decided: (value) => (isLeaderReport(value) ? `reports that it leads term ${value.$leads}` : undefined),
  fields: (state, eraOf) =>
    Object.fromEntries(
      Object.entries(state)
        .filter(([field]) => !nodeFieldNames.includes(field))
        .map(([field, value]) => [
          field,
          isLog(value) ? logCells(value, 0, eraOf) : formatValue(value, FIELD_LENGTH_MAX),
        ]),
    ),
  standing: ({ $status }: WholeRaftTypes['state'], eraOf) => {
    if (!$status) return undefined;
    const term = `term ${$status.term}`;
    return $status.isLeader
      ? { era: eraOf(term, $status.term), role: 'leads', text: `leads ${term}` }
      : { era: eraOf(term, $status.term), role: 'follows', text: term };
  },
  label: (message) => (isWrappedMessage(message) ? labelOf(message.type, message.$message) : undefined),
  replyLabel: (request, reply) => {
    if (!isWrappedMessage(request)) return undefined;
    return isRecord(reply) ? labelOf('reply', reply) : `reply ${formatValue(reply, LABEL_LENGTH_MAX)}`;
  },
  // The indexes of a design's own log are unknown, so the grid numbers only what the server reports as applied.
  summary: (state: WholeRaftTypes['state'], eraOf) => {
    const { $status } = state;
    const lists = Object.entries(state).flatMap(([field, value]) =>
      isLog(value) ? [[`terms in ${field}`, logCells(value, 0, eraOf)] as const] : [],
    );
    const columns = Object.fromEntries([...logOffsetOf(state), ...lists.slice(0, 1)]);
    if (!$status) return { columns };
    const applied = { first: 1, last: $status.lastApplied, text: '✓', status: 'committed' } as const;
    return {
      role: $status.isLeader ? 'leader' : 'not leader',
      log: {
        unit: 'index',
        legend: 'Only applied entries have a known index.',
        committedName: 'applied',
        spans: applied.last > 0 ? [applied] : [],
      },
      columns,
      keyNote: `lastApplied ${$status.lastApplied}`,
    };
  },
  outcomes: (step) => [...describeStatusChange(step), ...describeLogChange(step)],
  token: tokenOf,
  replyToken: (request) => (tokenOf(request)?.kind === 'heartbeat' ? { kind: 'heartbeat', text: 'reply' } : undefined),
});
