import { isEqual, isRecord } from '../../kernel/plain.ts';
import type { Departure, TraceEvent } from '../../trace/events.ts';
import { short } from '../../kernel/short.ts';
import { describeAnswer, describeApplied, describeMessage, describeReply, loreOf } from '../../telling/describe.ts';
import { tellCause } from '../../telling/transcript.ts';
import type { Deed } from './deed.ts';
import { sentAsLate, sentAtOnce, withoutOmissions } from './permitted.ts';
import { eventKeyOf } from '../../trace/event-key.ts';
import { toBoundedJson } from '../mismatch.ts';
import type { Cause, Deviation } from '../outcome.ts';

/** Where two runs part: what was done there, and what the other did. */
export interface Difference
  extends Pick<Deed, 'node' | 'event' | 'function' | 'of'>, Pick<Cause, 'eventKey' | 'reply' | 'deviations'> {
  /** Both are missing where each design may go its own way. */
  readonly did?: string;
  readonly should?: string;
  /** Of the state and the answer, what differs, the answer first; `disk` where it is a write. */
  readonly fields: readonly string[];
  /** Whether the other did nothing of what differs, or nothing that counts. */
  readonly isIdle: boolean;
}

/** A run as what was done, event by event. A write that reaches the disk is a deed, too: it may hold what was there too early. */
export function deedsIn(events: readonly TraceEvent[]): readonly Deed[] {
  const deeds: (Deed & { readonly departures: Departure[] })[] = [];
  for (const event of events) {
    if (event.kind === 'step') {
      const { node, before, after } = event;
      deeds.push({
        node,
        event: tellCause(node, event.event),
        eventKey: eventKeyOf(event.event),
        ...(event.event.kind === 'reply' && { reply: event.event.reply }),
        before,
        after,
        departures: [],
        ...(event.event.kind === 'durable' && { of: 'its end' as const }),
        ...('message' in event.event && { message: event.event.message }),
      });
    } else if (event.kind === 'written') {
      deeds.push({
        node: event.node,
        event: `${event.node} writes to its disk`,
        before: {},
        after: event.disk,
        departures: [],
        of: 'write',
      });
    } else if (event.kind === 'leave') {
      const last = deeds.at(-1);
      if (last?.node === event.node) last.departures.push(event.departure);
    }
  }
  return deeds;
}

interface Leniency {
  /** How a digest looks, in which order effects leave, and what is only sent later, is left out: two correct programs may differ in it. */
  readonly inSubstance?: boolean;
  /** What the other does and this one doesn't is left out. */
  readonly exceptOmissions?: boolean;
}

/** The first deed that was not the same, in what a protocol's contract has words for. */
export function firstDifference(
  deeds: readonly Deed[],
  others: readonly Deed[],
  { inSubstance = false, exceptOmissions = false }: Leniency = {},
): Difference | undefined {
  const own = sentAtOnce(deeds, others);
  const beside = inSubstance ? sentAsLate(own, others) : others;
  for (const [i, deed] of own.entries()) {
    const other = exceptOmissions ? withoutOmissions(deed, beside[i]) : beside[i];
    if (!other || other.event !== deed.event) return undefined;
    if (inSubstance && deed.function === 'digest') continue;
    const difference = differenceOf(deed, other, inSubstance);
    // From there on the one is behind the other.
    if (!difference && writesIn(deed) > writesIn(other)) return undefined;
    if (!difference) continue;
    const { node, event, eventKey, reply, function: called, of } = deed;
    const isForeign = hasForeignMessage(deed);
    const told = (isForeign ? undefined : comparable(deed, other, difference)) ?? { fields: [] };
    return {
      event,
      ...(eventKey !== undefined && { eventKey }),
      ...toBoundedJson({ reply }),
      ...(of && { of }),
      ...(node !== undefined && { node }),
      ...(called !== undefined && { function: called }),
      ...told,
      isIdle: isForeign || isIdle(deed, other, difference.fields),
    };
  }
  return undefined;
}

function hasForeignMessage({ before, message, departures }: Deed): boolean {
  const { isForeign } = loreOf(before);
  return (
    isForeign !== undefined &&
    (isForeign(message) || departures.some((one) => one.kind === 'send' && isForeign(one.message)))
  );
}

/** As much of a difference as isn't left to the design. */
function comparable(deed: Deed, other: Deed, difference: Told): Told | undefined {
  const { before, message, departures } = deed;
  if (message === undefined) return difference;
  const { isServedFreely, mayBeHandedOn } = loreOf(before);
  if (mayBeHandedOn?.(message) && departures.some((one) => one.kind === 'send' && mayBeHandedOn(one.message)))
    return undefined;
  return isServedFreely?.(message) ? differenceOf(answersOf(deed), answersOf(other)) : difference;
}

function answersOf(deed: Deed): Deed {
  return {
    ...deed,
    after: deed.before,
    departures: deed.departures.filter(({ kind }) => kind === 'reply' || kind === 'answer'),
  };
}

/** Before a start there is no state that could have stayed. */
function isIdle(
  { departures }: Deed,
  { before, after, result, departures: others }: Deed,
  fields: readonly string[],
): boolean {
  const done = departures.map(textOf);
  return (
    result === undefined &&
    fields.every((field) => before[field] === undefined || isEqual(before[field], after[field])) &&
    others.every((one) => done.includes(textOf(one)))
  );
}

/** Whether the reference did the same where two runs part first. It may have written at other times, and that is no other way. */
export function isAsReference(deeds: readonly Deed[], others: readonly Deed[], reference: readonly Deed[]): boolean {
  const at = deeds.findIndex(
    (deed, i) => others[i]?.event !== deed.event || differenceOf(deed, others[i]) !== undefined,
  );
  const [way, right] = [stepsOf(deeds.slice(0, at + 1)), stepsOf(reference)];
  const [deed, same] = [way.at(-1), right[way.length - 1]];
  if (!deed || !same || deeds[at] !== deed) return false;
  return way.every(({ event }, i) => event === right[i]?.event) && differenceOf(deed, same) === undefined;
}

function stepsOf(deeds: readonly Deed[]): readonly Deed[] {
  return deeds.filter(({ of }) => !of);
}

type Told = Required<Pick<Difference, 'did' | 'should' | 'fields'>> & Pick<Difference, 'deviations'>;

const DEVIATIONS_MAX = 8;

function differenceOf(deed: Deed, other: Deed, inSubstance = false): Told | undefined {
  if (deed.threw !== undefined)
    return other.threw === undefined ? { did: deed.threw, should: returns(other), fields: [] } : undefined;
  if (other.threw !== undefined) return { did: returns(deed), should: other.threw, fields: [] };
  if (isInOtherShapes(deed, other)) return undefined;
  const pairs = [...resultsOf(deed, other), ...fieldsOf(deed, other), ...departuresOf(deed, other, inSubstance)];
  // Long values may be cut short before they part, and then they read alike.
  const apart = pairs.filter(({ did, should }) => did !== should);
  const shown = apart.length > 0 ? apart : pairs;
  const told = (of: 'did' | 'should'): string => [...new Set(shown.map((pair) => pair[of]))].join('; ');
  return pairs.length === 0
    ? undefined
    : {
        did: told('did'),
        should: told('should'),
        fields: [...new Set(pairs.flatMap(({ fields }) => fields))],
        deviations: shown.flatMap(({ deviations = [] }) => deviations).slice(0, DEVIATIONS_MAX),
      };
}

/** Where two programs write ballots in two ways, none of the one says what the other's should be. */
function isInOtherShapes({ before, after }: Deed, { after: right }: Deed): boolean {
  const { value: wordsOf } = loreOf({ ...before, ...after });
  const isOther = (is: unknown, should: unknown): boolean =>
    (is ?? null) !== null && (should ?? null) !== null && typeof is !== typeof should;
  return Object.keys(after).some(
    (field) => isOther(after[field], right[field]) && wordsOf?.(field, after[field]) !== undefined,
  );
}

function resultsOf(deed: Deed, other: Deed): readonly Told[] {
  if (isEqual(deed.result, other.result)) return [];
  const [mine, right] = [deed.result, other.result];
  const fields = isObject(mine) && isObject(right) ? keysApart(mine, right) : [];
  const { path, is, should } = placeOf(mine, right);
  const deviations: readonly Deviation[] = [{ kind: 'result' }];
  if (path === '') return [{ did: returns(deed), should: returns(other), fields, deviations }];
  return [
    {
      did: `returns ${path} ${short(is ?? null)}`,
      should: `returns ${path} ${short(should ?? null)}`,
      fields,
      deviations,
    },
  ];
}

/** The one place in which two values differ, such as `says[0].to`; empty where there are several, or all is different. What is told of both may be cut short before they part: then it is the first. */
function placeOf(
  is: unknown,
  should: unknown,
  path = '',
): { readonly path: string; readonly is: unknown; readonly should: unknown } {
  const isList = Array.isArray(is);
  if (isList === Array.isArray(should) && isObject(is) && isObject(should)) {
    const [key, ...more] = keysApart(is, should);
    if (key !== undefined && (more.length === 0 || short(is) === short(should)))
      return placeOf(is[key], should[key], isList ? `${path}[${key}]` : `${path === '' ? '' : `${path}.`}${key}`);
  }
  return { path, is, should };
}

function keysApart(
  is: Readonly<Record<string, unknown>>,
  should: Readonly<Record<string, unknown>>,
): readonly string[] {
  return Object.keys({ ...is, ...should }).filter((one) => !isEqual(is[one], should[one]));
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function returns({ result }: Deed): string {
  return result === undefined ? 'returns nothing' : `returns ${short(result)}`;
}

function fieldsOf({ before, after }: Deed, { after: right }: Deed): readonly Told[] {
  const { freeFields, value: wordsOf } = loreOf({ ...before, ...after });
  return Object.keys({ ...after, ...right }).flatMap((field): Told[] => {
    const [was, is, should] = [before[field], after[field], right[field]];
    if (freeFields.includes(field) || isEqual(is, should)) return [];
    // Two programs may write the same ballot in two ways.
    const words = wordsOf?.(field, is);
    if (words !== undefined && words === wordsOf?.(field, should)) return [];
    // Of one value for each peer, only those that differ.
    if (isRecord(is) && isRecord(should) && words === undefined) {
      const peers = keysApart(is, should);
      const old = isRecord(was) ? was : {};
      return peers.map((peer) => ({
        ...putApart(`${field}[${peer}]`, old[peer], is[peer], should[peer]),
        fields: [field],
        deviations: [stateDeviation(field, old[peer], is[peer], should[peer])],
      }));
    }
    const valueText = (value: unknown): string => wordsOf?.(field, value) ?? short(value ?? null);
    return [
      {
        ...putApart(field, was, is, should, valueText),
        fields: [field],
        deviations: [stateDeviation(field, was, is, should)],
      },
    ];
  });
}

function stateDeviation(field: string, before: unknown, value: unknown, expected: unknown): Deviation {
  return {
    kind: 'state',
    field,
    ...(before !== undefined && { changed: !isEqual(before, value), shouldChange: !isEqual(before, expected) }),
    ...toBoundedJson({ value }),
  };
}

/** Values that read alike as far as they are told are told by the place in which they differ. */
function putApart(
  place: string,
  was: unknown,
  is: unknown,
  should: unknown,
  textOf: (value: unknown) => string = short,
): Omit<Told, 'fields'> {
  if (textOf(is ?? null) !== textOf(should ?? null))
    return { did: put(place, was, is, textOf), should: put(place, was, should, textOf) };
  const inner = placeOf(is, should, place);
  return { did: put(inner.path, undefined, inner.is, short), should: put(inner.path, undefined, inner.should, short) };
}

function put(place: string, was: unknown, is: unknown, textOf: (value: unknown) => string): string {
  if (was === undefined) return `${place} is ${textOf(is ?? null)}`;
  return isEqual(was, is) ? `${place} stays ${textOf(is ?? null)}` : `${place} becomes ${textOf(is ?? null)}`;
}

const isWrite = ({ kind }: Departure): boolean => kind === 'persist';

function writesIn({ departures }: Deed): number {
  return departures.filter(isWrite).length;
}

/** Who writes more often than the other breaks no rule, and what comes behind a write leaves later: neither is told. */
function departuresOf(deed: Deed, other: Deed, inAnyOrder: boolean): readonly Told[] {
  const [all, others] = [deed.departures, other.departures];
  const waits = writesIn(deed) > writesIn(other);
  const departures = waits ? all.filter((one) => !isWrite(one)) : all;
  const right = waits ? others.filter((one) => departures.some((same) => textOf(same) === textOf(one))) : others;
  const [mine, theirs] = [departures.map(textOf), right.map(textOf)];
  const extra = departures.filter((_, i) => !theirs.includes(mine[i] ?? ''));
  const missing = right.filter((_, i) => !mine.includes(theirs[i] ?? ''));
  const fields = [...extra, ...missing].some(isWrite) ? ['disk'] : [];
  if (extra.length + missing.length === 0)
    return inAnyOrder || isEqual(mine, theirs)
      ? []
      : [{ did: inOrder(mine), should: inOrder(theirs), fields: ['disk'], deviations: [{ kind: 'effect-order' }] }];
  return [
    {
      did: extra.length > 0 ? listed(extra.map(tell)) : listed(missing.map(lacks)),
      should: missing.length > 0 ? listed(missing.map(tell)) : listed(extra.map(lacks)),
      fields,
      deviations: [
        ...extra.map((value): Deviation => ({ kind: 'extra-effect', ...toBoundedJson({ value }) })),
        ...missing.map((value): Deviation => ({ kind: 'missing-effect', ...toBoundedJson({ value }) })),
      ],
    },
  ];
}

function textOf(departure: Departure): string {
  return listed([tell(departure)]);
}

function inOrder(told: readonly string[]): string {
  return `first ${told.join(', then ')}`;
}

/** Something that is done, or is not: the same may be done to several. */
type Act = readonly [before: string, to: string, after: string];

function listed(all: readonly Act[]): string {
  const kinds = new Map<string, { readonly act: Act; readonly to: string[] }>();
  for (const act of all) {
    const [before, to, after] = act;
    const kind = kinds.get(`${before} ${after}`) ?? { act, to: [] };
    kind.to.push(to);
    kinds.set(`${before} ${after}`, kind);
  }
  return [...kinds.values()]
    .map(({ act: [before, , after], to }) => [before, to.join(', '), after].filter((word) => word !== '').join(' '))
    .join(', ');
}

function tell(departure: Departure): Act {
  switch (departure.kind) {
    case 'send':
      return ['sends', departure.to, describeMessage(departure.message)];
    case 'reply':
      return ['answers', departure.to, describeReply(departure.request, departure.reply)];
    case 'answer':
      return ['answers', 'the client', describeAnswer(departure.reply)];
    case 'persist':
      return ['writes to disk', '', ''];
    case 'apply':
      return [describeApplied(departure), '', ''];
    case 'decide':
      return ['decides', short(departure.value), ''];
  }
}

/** What is not done, or not yet. */
function lacks(departure: Departure): Act {
  switch (departure.kind) {
    case 'send':
      return ['sends', departure.to, `no such ${departure.message.type}`];
    case 'reply':
      return ['does not answer', departure.to, 'yet'];
    case 'answer':
      return ['does not answer', 'the client', 'yet'];
    case 'persist':
      return ['writes nothing to disk', '', ''];
    case 'apply':
      return ['does not apply entry', String(departure.index), 'yet'];
    case 'decide':
      return ['decides nothing yet', '', ''];
  }
}
