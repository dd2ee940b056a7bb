import { isEqual, isRecord, isObject } from '../../harness/kernel/plain.ts';
import { eventKeyOf, type EmittedEffect, type TraceEvent } from '../../harness/trace/events.ts';
import { comparableValue } from '../../harness/protocol/value-text.ts';
import { describeClientReply, describeApplied, describeMessageFrom, describeReply } from '../transcript/describe.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { formatTrigger } from '../transcript/describe-event.ts';
import { delayMatchingSends, hoistDelayedSends, withoutOmissions, type StepRecord } from './step-record.ts';
import { toBoundedJson } from '../../harness/kernel/json.ts';
import type { Cause, Contrast, Deviation } from '../findings.ts';

/**
 * The step at which two runs diverge, and what each did there. Typically one run uses the submission, and the other
 * replaces some of its calls with the reference solution's.
 */
export interface StepDifference
  extends
    Pick<StepRecord, 'node' | 'event' | 'function' | 'of' | 'stepNumber' | 'callNumber'>,
    Pick<Cause, 'eventKey' | 'reply' | 'deviations' | 'contrasts'> {
  /** The actual behaviour; `should` is the other run's. Both are absent if correct solutions may differ here. */
  readonly did?: string;
  readonly should?: string;
  /** The differing fields of the result, then of the state, plus `disk` if writes or the order of effects differ. */
  readonly fields: readonly string[];
  /** Whether the other run differs only by doing less, or can't be compared at this step. */
  readonly otherDoesLess: boolean;
  /** Set if the other run's differing values include NaN. */
  readonly otherHasNaN?: boolean;
}

/**
 * Converts a trace to step records, collecting each step's emitted effects (`leave` events) in `departures`. A
 * completed write gets its own record, because it may have captured the state too early. `of` marks disk steps: the
 * write itself, and the node's notification of it (`its end`).
 */
export function toStepRecords(events: readonly TraceEvent[]): readonly StepRecord[] {
  const steps: (StepRecord & { readonly departures: EmittedEffect[] })[] = [];
  const stepCounts = new Map<string, number>();
  for (const event of events) {
    if (event.kind === 'step') {
      const { node, before, after } = event;
      const stepNumber = (stepCounts.get(node) ?? 0) + 1;
      stepCounts.set(node, stepNumber);
      steps.push({
        node,
        stepNumber,
        event: formatTrigger(node, event.event),
        eventKey: eventKeyOf(event.event),
        ...(event.event.kind === 'reply' && { reply: event.event.reply }),
        before,
        after,
        departures: [],
        ...(event.event.kind === 'durable' && { of: 'its end' as const }),
        ...('message' in event.event && { message: event.event.message }),
      });
    } else if (event.kind === 'written') {
      steps.push({
        node: event.node,
        event: `${event.node} writes to its disk`,
        before: {},
        after: event.disk,
        departures: [],
        of: 'write',
      });
    } else if (event.kind === 'leave') {
      const last = steps.at(-1);
      if (last?.node === event.node) last.departures.push(event.departure);
    }
  }
  return steps;
}

interface CompareOptions {
  /** Correct solutions may differ in digest format, in effect order, and by sending a message later. */
  readonly ignoreAllowedDifferences?: boolean;
  /** Ignores effects, other than writes, that only the other run emits. */
  readonly ignoreOmissions?: boolean;
}

/**
 * Returns the first step whose contract-visible behaviour differs. Returns undefined if there is none, or if the runs'
 * events diverge first.
 */
export function firstDifference(
  steps: readonly StepRecord[],
  others: readonly StepRecord[],
  { ignoreAllowedDifferences = false, ignoreOmissions = false }: CompareOptions = {},
): StepDifference | undefined {
  const aligned = hoistDelayedSends(steps, others);
  const alignedOthers = ignoreAllowedDifferences ? delayMatchingSends(aligned, others) : others;
  for (const [i, step] of aligned.entries()) {
    const other = ignoreOmissions ? withoutOmissions(step, alignedOthers[i]) : alignedOthers[i];
    // Two calls of a row may have the same description, but the row sets other data for each.
    if (!other || other.event !== step.event || other.callNumber !== step.callNumber) return undefined;
    if (ignoreAllowedDifferences && step.function === 'digest') continue;
    const difference = diffSteps(step, other, ignoreAllowedDifferences);
    // An extra write delays this run, so the later steps no longer line up.
    if (!difference && countWrites(step) > countWrites(other)) return undefined;
    if (!difference) continue;
    const { node, event, eventKey, stepNumber, callNumber, reply, function: called, of } = step;
    const isForeign = hasForeignMessage(step);
    const wording = (isForeign ? undefined : narrowToComparable(step, other, difference)) ?? { fields: [] };
    return {
      event,
      ...(eventKey !== undefined && { eventKey }),
      ...(stepNumber !== undefined && { stepNumber }),
      ...(callNumber !== undefined && { callNumber }),
      ...toBoundedJson({ reply }),
      ...(of && { of }),
      ...(node !== undefined && { node }),
      ...(called !== undefined && { function: called }),
      ...wording,
      otherDoesLess: isForeign || otherDoesLess(step, other, difference.fields),
    };
  }
  return undefined;
}

/** Whether the step receives or sends a message that the reference solution never uses, such as a pre-vote. */
function hasForeignMessage({ before, message, departures }: StepRecord): boolean {
  const { isForeign } = adapterOf(before);
  return (
    isForeign !== undefined &&
    (isForeign(message) || departures.some((one) => one.kind === 'send' && isForeign(one.message)))
  );
}

/**
 * Narrows a difference to the behaviour on which all correct solutions must agree. A request that was forwarded
 * (`mayBeHandedOn`) is not compared, and for one that can be served in several ways (`isServedFreely`) only the replies
 * are.
 */
function narrowToComparable(step: StepRecord, other: StepRecord, difference: Mismatch): Mismatch | undefined {
  const { before, message, departures } = step;
  if (message === undefined) return difference;
  const { isServedFreely, mayBeHandedOn } = adapterOf(before);
  if (mayBeHandedOn?.(message) && departures.some((one) => one.kind === 'send' && mayBeHandedOn(one.message)))
    return undefined;
  return isServedFreely?.(message) ? diffSteps(withRepliesOnly(step), withRepliesOnly(other)) : difference;
}

function withRepliesOnly(step: StepRecord): StepRecord {
  return {
    ...step,
    after: step.before,
    departures: step.departures.filter(({ kind }) => kind === 'reply' || kind === 'answer'),
  };
}

/**
 * Whether the second step returns nothing, leaves `fields` unchanged and emits nothing extra. Fields without a previous
 * value count as unchanged.
 */
function otherDoesLess(
  { departures }: StepRecord,
  { before, after, result, departures: others }: StepRecord,
  fields: readonly string[],
): boolean {
  const emitted = departures.map(textOf);
  return (
    result === undefined &&
    fields.every((field) => before[field] === undefined || isEqual(before[field], after[field])) &&
    others.every((one) => emitted.includes(textOf(one)))
  );
}

/**
 * Whether `steps` matches the reference at the step where it first diverges from `others`. Ignores the timing of
 * writes.
 */
export function matchesReference(
  steps: readonly StepRecord[],
  others: readonly StepRecord[],
  reference: readonly StepRecord[],
): boolean {
  const at = steps.findIndex((step, i) => others[i]?.event !== step.event || diffSteps(step, others[i]) !== undefined);
  const [prefix, expected] = [withoutDiskSteps(steps.slice(0, at + 1)), withoutDiskSteps(reference)];
  const [step, counterpart] = [prefix.at(-1), expected[prefix.length - 1]];
  if (!step || !counterpart || steps[at] !== step) return false;
  return prefix.every(({ event }, i) => event === expected[i]?.event) && diffSteps(step, counterpart) === undefined;
}

function withoutDiskSteps(steps: readonly StepRecord[]): readonly StepRecord[] {
  return steps.filter(({ of }) => !of);
}

type Mismatch = Required<Pick<StepDifference, 'did' | 'should' | 'fields'>> &
  Pick<StepDifference, 'deviations' | 'contrasts' | 'otherHasNaN'>;

const DEVIATIONS_MAX = 8;

function diffSteps(step: StepRecord, other: StepRecord, ignoreAllowedDifferences = false): Mismatch | undefined {
  if (step.threw !== undefined)
    return other.threw === undefined
      ? { did: step.threw, should: describeResult(other), fields: [], otherHasNaN: hasNaN(other.result) }
      : undefined;
  if (other.threw !== undefined)
    return { did: describeResult(step), should: other.threw, fields: [], otherHasNaN: hasNaN(other.threw) };
  if (usesOtherRepresentation(step, other)) return undefined;
  const pairs = [
    ...diffResults(step, other),
    ...diffStates(step, other),
    ...diffEffects(step, other, ignoreAllowedDifferences),
  ];
  // Truncation can make different values format identically. Prefer the visible differences.
  const visible = pairs.filter(({ did, should }) => did !== should);
  const shown = visible.length > 0 ? visible : pairs;
  const where = step.of === 'write' ? 'on disk, ' : '';
  const wording = (of: 'did' | 'should'): string => where + [...new Set(shown.map((pair) => pair[of]))].join('; ');
  return pairs.length === 0
    ? undefined
    : {
        did: wording('did'),
        should: wording('should'),
        fields: [...new Set(pairs.flatMap(({ fields }) => fields))],
        otherHasNaN: shown.some(({ otherHasNaN }) => otherHasNaN),
        deviations: shown.flatMap(({ deviations = [] }) => deviations).slice(0, DEVIATIONS_MAX),
        contrasts: shown
          .slice(0, DEVIATIONS_MAX)
          .flatMap((one) => one.contrasts ?? contrastOf(one))
          .map((one) => (one.about === 'state' ? { ...one, did: where + one.did, should: where + one.should } : one)),
      };
}

function contrastOf({ did, should, fields, deviations = [] }: Mismatch): Contrast {
  const kind = deviations[0]?.kind;
  if (kind === 'result' || kind === 'state') return { about: kind, fields, did, should };
  // An effect that waits for a write is not yet among those of the other run's step.
  const isEarly = kind === 'extra-effect' && fields.includes('disk');
  return isEarly
    ? { about: 'effect', fields, did: `${did}, without a write to disk`, should: `${should} first` }
    : { about: 'effect', fields, did, should };
}

/** Whether the two steps represent a field, such as a ballot, with different types and so can't be compared. */
function usesOtherRepresentation({ before, after }: StepRecord, { after: expected }: StepRecord): boolean {
  const { value: formatField } = adapterOf({ ...before, ...after });
  const differsInType = (got: unknown, should: unknown): boolean =>
    (got ?? null) !== null && (should ?? null) !== null && typeof got !== typeof should;
  return Object.keys(after).some(
    (field) => differsInType(after[field], expected[field]) && formatField?.(field, after[field]) !== undefined,
  );
}

function diffResults(step: StepRecord, other: StepRecord): readonly Mismatch[] {
  if (isEqual(step.result, other.result)) return [];
  const [actual, expected] = [step.result, other.result];
  const fields = isObject(actual) && isObject(expected) ? differingKeys(actual, expected) : [];
  const { path, is, should } = findDifferingPath(actual, expected);
  const deviations: readonly Deviation[] = [{ kind: 'result' }];
  const facts = { fields, deviations, otherHasNaN: hasNaN([path, should]) };
  if (path === '') return [{ did: describeResult(step), should: describeResult(other), ...facts }];
  return [
    {
      did: `returns ${path} ${comparableValue(is ?? null)}`,
      should: `returns ${path} ${comparableValue(should ?? null)}`,
      ...facts,
    },
  ];
}

/**
 * Descends to the path at which two values differ, such as `says[0].to`. Stops where several keys differ, unless
 * truncation would hide the difference; then it follows the first.
 */
function findDifferingPath(
  got: unknown,
  should: unknown,
  path = '',
): { readonly path: string; readonly is: unknown; readonly should: unknown } {
  const isList = Array.isArray(got);
  if (isList === Array.isArray(should) && isObject(got) && isObject(should)) {
    const [key, ...more] = differingKeys(got, should);
    if (key !== undefined && (more.length === 0 || comparableValue(got) === comparableValue(should)))
      return findDifferingPath(
        got[key],
        should[key],
        isList ? `${path}[${key}]` : `${path === '' ? '' : `${path}.`}${key}`,
      );
  }
  return { path, is: got, should };
}

function differingKeys(
  got: Readonly<Record<string, unknown>>,
  should: Readonly<Record<string, unknown>>,
): readonly string[] {
  return Object.keys({ ...got, ...should }).filter((one) => !isEqual(got[one], should[one]));
}

function describeResult({ result }: StepRecord): string {
  return result === undefined ? 'returns nothing' : `returns ${comparableValue(result)}`;
}

function diffStates({ before, after }: StepRecord, { after: expected }: StepRecord): readonly Mismatch[] {
  const { freeFields, value: formatField } = adapterOf({ ...before, ...after });
  return Object.keys({ ...after, ...expected }).flatMap((field): Mismatch[] => {
    const [previous, got, should] = [before[field], after[field], expected[field]];
    // `freeFields` have implementation-defined contents.
    if (freeFields.includes(field) || isEqual(got, should)) return [];
    // Two solutions may represent the same ballot differently.
    const formatted = formatField?.(field, got);
    if (formatted !== undefined && formatted === formatField?.(field, should)) return [];
    // In a per-peer record, report only the entries that differ.
    if (isRecord(got) && isRecord(should) && formatted === undefined) {
      const peers = differingKeys(got, should);
      const old = isRecord(previous) ? previous : {};
      return peers.map((peer) => ({
        ...describeBothValues(`${field}[${peer}]`, old[peer], got[peer], should[peer]),
        fields: [field],
        deviations: [
          stateDeviation(
            field,
            old[peer],
            got[peer],
            should[peer],
            `set ${field}[${peer}] to ${comparableValue(should[peer] ?? null)}`,
          ),
        ],
      }));
    }
    const fieldText = (value: unknown): string => formatField?.(field, value) ?? comparableValue(value ?? null);
    return [
      {
        ...describeBothValues(field, previous, got, should, fieldText),
        fields: [field],
        deviations: [stateDeviation(field, previous, got, should, `set ${field} to ${fieldText(should)}`)],
      },
    ];
  });
}

function stateDeviation(field: string, before: unknown, value: unknown, expected: unknown, action: string): Deviation {
  return {
    kind: 'state',
    field,
    ...(before !== undefined && { changed: !isEqual(before, value), shouldChange: !isEqual(before, expected) }),
    ...toBoundedJson({ value }),
    ...(!isEqual(before, expected) && { action }),
  };
}

/** Describes both values of a field. If they format identically, describes the nested path at which they differ. */
function describeBothValues(
  path: string,
  previous: unknown,
  got: unknown,
  should: unknown,
  textOf: (value: unknown) => string = comparableValue,
): Omit<Mismatch, 'fields'> {
  if (textOf(got ?? null) !== textOf(should ?? null))
    return {
      did: describeChange(path, previous, got, textOf),
      should: describeChange(path, previous, should, textOf),
      otherHasNaN: hasNaN([path, should]),
    };
  const inner = findDifferingPath(got, should, path);
  return {
    otherHasNaN: hasNaN([inner.path, inner.should]),
    did: describeChange(inner.path, undefined, inner.is, comparableValue),
    should: describeChange(inner.path, undefined, inner.should, comparableValue),
  };
}

function describeChange(path: string, previous: unknown, got: unknown, textOf: (value: unknown) => string): string {
  if (previous === undefined) return `${path} is ${textOf(got ?? null)}`;
  return isEqual(previous, got) ? `${path} stays ${textOf(got ?? null)}` : `${path} becomes ${textOf(got ?? null)}`;
}

/** Also finds a NaN that the code has made part of a string, such as a key. */
function hasNaN(value: unknown): boolean {
  if (!isObject(value)) return typeof value === 'string' ? value.includes('NaN') : Number.isNaN(value);
  return (value instanceof Map || value instanceof Set ? [...value] : Object.entries(value).flat()).some(hasNaN);
}

const isWrite = ({ kind }: EmittedEffect): boolean => kind === 'persist';

function countWrites({ departures }: StepRecord): number {
  return departures.filter(isWrite).length;
}

/** Compares emitted effects. Extra writes are harmless, so they and the effects that they delay are ignored. */
function diffEffects(step: StepRecord, other: StepRecord, inAnyOrder: boolean): readonly Mismatch[] {
  const [all, others] = [step.departures, other.departures];
  const hasExtraWrite = countWrites(step) > countWrites(other);
  const effects = hasExtraWrite ? all.filter((one) => !isWrite(one)) : all;
  const expected = hasExtraWrite
    ? others.filter((one) => effects.some((counterpart) => textOf(counterpart) === textOf(one)))
    : others;
  const [actual, expectedTexts] = [effects.map(textOf), expected.map(textOf)];
  const extra = effects.filter((_, i) => !expectedTexts.includes(actual[i] ?? ''));
  const missing = expected.filter((_, i) => !actual.includes(expectedTexts[i] ?? ''));
  const fields = [...extra, ...missing].some(isWrite) ? ['disk'] : [];
  const describe = (some: readonly EmittedEffect[], counterparts: readonly EmittedEffect[]): string =>
    joinPhrases(some.map((one) => describeEffectBeside(counterparts, one, step.node)));
  if (extra.length + missing.length === 0)
    return inAnyOrder || isEqual(actual, expectedTexts)
      ? []
      : [
          {
            did: describeOrder(actual),
            should: describeOrder(expectedTexts),
            fields: ['disk'],
            deviations: [{ kind: 'effect-order' }],
            contrasts: [{ about: 'effect', fields: ['disk'], did: orderOf(effects), should: orderOf(expected) }],
          },
        ];
  return [
    {
      did:
        extra.length > 0 ? describe(extra, others) : joinPhrases(missing.map((one) => describeMissingEffect(one, all))),
      should:
        missing.length > 0
          ? describe(missing, all)
          : joinPhrases(extra.map((one) => describeMissingEffect(one, others))),
      fields,
      otherHasNaN: hasNaN(missing),
      deviations: [
        ...extra.map((value): Deviation => ({ kind: 'extra-effect', ...toBoundedJson({ value }) })),
        ...missing.map((value): Deviation => ({
          kind: 'missing-effect',
          ...toBoundedJson({ value }),
          ...describeAction(value),
        })),
      ],
    },
  ];
}

function textOf(effect: EmittedEffect): string {
  return joinPhrases([describeEffect(effect)]);
}

function orderOf(effects: readonly EmittedEffect[]): string {
  return `in this order, ${joinPhrases(effects.map((one) => describeEffect(one)))}`;
}

function describeOrder(wording: readonly string[]): string {
  return `first ${wording.join(', then ')}`;
}

/** A phrase split around its recipient, so that phrases that differ only in the recipient can be merged. */
type Phrase = readonly [before: string, to: string, after: string];

function joinPhrases(all: readonly Phrase[]): string {
  const kinds = new Map<string, { readonly act: Phrase; readonly to: string[] }>();
  for (const act of all) {
    const [before, to, after] = act;
    kinds.getOrInsertComputed(`${before} ${after}`, () => ({ act, to: [] })).to.push(to);
  }
  return [...kinds.values()]
    .map(({ act: [before, , after], to }) =>
      [before, [...new Set(to)].join(', '), after].filter((word) => word !== '').join(' '),
    )
    .join(', ');
}

/** The recipient is beside the point if the other step sends no such message at all. The run may also end mid-broadcast. */
function describeEffectBeside(counterparts: readonly EmittedEffect[], effect: EmittedEffect, sender?: string): Phrase {
  return effect.kind === 'send' && !sendsType(counterparts, effect.message.type)
    ? [`sends ${describeMessageFrom(effect.message, sender)}`, '', '']
    : describeEffect(effect, sender);
}

function sendsType(effects: readonly EmittedEffect[], type: string): boolean {
  return effects.some((one) => one.kind === 'send' && one.message.type === type);
}

function describeEffect(effect: EmittedEffect, sender?: string): Phrase {
  switch (effect.kind) {
    case 'send':
      return [`sends ${describeMessageFrom(effect.message, sender)} to`, effect.to, ''];
    case 'reply':
      return ['replies to', effect.to, `with ${describeReply(effect.request, effect.reply)}`];
    case 'answer':
      return ['replies to', 'the client', `with “${describeClientReply(effect.reply)}”`];
    case 'persist':
      return ['writes to disk', '', ''];
    case 'apply':
      return [describeApplied(effect), '', ''];
    case 'decide':
      return ['decides', comparableValue(effect.value), ''];
  }
}

/** Completes the sentence "The call does not ...". */
function describeAction(effect: EmittedEffect): Pick<Deviation, 'action' | 'withoutRecipient'> {
  switch (effect.kind) {
    case 'send':
    case 'reply': {
      const withoutRecipient = effect.kind === 'send' ? `send ${effect.message.type}` : 'reply';
      return { action: `${withoutRecipient} to ${effect.to}`, withoutRecipient };
    }
    case 'answer':
      return { action: 'reply to the client' };
    case 'persist':
      return { action: 'write to disk (ctx.persist())' };
    case 'apply':
      return { action: `apply entry ${effect.index}` };
    case 'decide':
      return { action: `decide ${comparableValue(effect.value)}` };
  }
}

function describeMissingEffect(effect: EmittedEffect, emitted: readonly EmittedEffect[]): Phrase {
  switch (effect.kind) {
    case 'send': {
      if (!sendsType(emitted, effect.message.type)) return [`sends no ${effect.message.type}`, '', ''];
      const hasSimilar = emitted.some((one) => isEqual(describeAction(one), describeAction(effect)));
      return [`sends no ${hasSimilar ? 'other ' : ''}${effect.message.type} to`, effect.to, ''];
    }
    case 'reply':
      return ['does not reply to', effect.to, 'yet'];
    case 'answer':
      return ['does not reply to', 'the client', 'yet'];
    case 'persist':
      return ['writes nothing to disk', '', ''];
    case 'apply':
      return ['does not apply entry', String(effect.index), 'yet'];
    case 'decide':
      return ['decides nothing yet', '', ''];
  }
}
