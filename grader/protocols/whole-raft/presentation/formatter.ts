import { defineFormatter } from '../../../harness/protocol/define.ts';
import { describeKvReply } from '../../../harness/transcript/narrate-kv.ts';
import {
  isLeaderReport,
  isWrappedEntry,
  isWrappedMessage,
  nodeFieldNames,
  type WholeRaftTypes,
} from '../trace-types.ts';
import { diffField } from './diff.ts';
import { countOf, formatMessage, formatValue } from './format-value.ts';
import {
  briefChangesOf,
  CHANGES_PER_FIELD_MAX,
  changesOf,
  isElection,
  type Step,
  type StepChanges,
} from './step-changes.ts';

function linesOf({ node }: Step, { shown, overflowCount }: Omit<StepChanges, 'omitted'>): string[] {
  const lines = shown.map(({ text }) => `  ${node} ${text}`);
  return overflowCount === 0 ? lines : [...lines, `  … ${countOf(overflowCount, 'more change')}`];
}

export const wholeRaftFormatter = defineFormatter<WholeRaftTypes>({
  toldFields: [],
  freeFields: [],
  hiddenFields: nodeFieldNames,
  effectsMax: 6,
  disk: (state) =>
    (state.$durable ?? []).map((field) => `${field} ${formatValue(state[field])}`).join(', ') || 'nothing',
  unwritten: (state, disk) =>
    (state.$durable ?? [])
      .flatMap((field) => diffField(field, disk, state).slice(0, CHANGES_PER_FIELD_MAX))
      .map(({ text }) => text),
  changes: (step) => linesOf(step, changesOf(step)),
  briefChanges: (step, names) => linesOf(step, briefChangesOf(step, names)),
  rawChanges: (step) => changesOf(step).omitted.map(({ text }) => `${step.node} ${text}`),
  headlineField: (step) => changesOf(step).shown[0]?.path[0] as string | undefined,
  isTurningPoint: isElection,
  reached: (step) => (isElection(step) ? ['elections won'] : []),
  message: (message) => (isWrappedMessage(message) ? formatMessage(message.$message) : undefined),
  reply: (request, reply) =>
    isWrappedMessage(request) ? `${formatValue(reply)} for ${formatMessage(request.$message)}` : undefined,
  applied: ({ index, entry, result }) => {
    if (!isWrappedEntry(entry)) return undefined;
    const outcome = describeKvReply(result);
    return `applies entry ${index}: ${formatValue(entry.$entry)}${outcome === undefined ? '' : ` → ${outcome}`}`;
  },
  decided: (value) => (isLeaderReport(value) ? `reports that it leads term ${value.$leads}` : undefined),
});
