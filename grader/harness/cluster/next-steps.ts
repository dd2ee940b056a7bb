import { isEqual } from '../kernel/plain.ts';
import { isClient, type Message, type Milliseconds, type NodeId } from '../node/node.ts';
import type { Fleet } from './fleet.ts';
import type { Choice, ParcelName, Schedule, ScheduleStep } from './schedule.ts';
import type { Due, Parcel } from './surroundings.ts';

/** A step that could come next. */
export interface NextStep {
  readonly step: ScheduleStep;
  /** Where it would happen. */
  readonly node: NodeId;
  /** What would arrive, or be lost. */
  readonly parcel?: Parcel;
}

/** What clients could ask for, when they have asked so many times. */
export type RequestsAfter = (asked: number) => readonly unknown[];

/** What a faulty server could say instead of a message, having been told so much; undefined where there is no such lie, and of a correct server. */
export type Contradict = (from: NodeId, message: Message, heard: readonly Message[]) => Message | undefined;

/** What is to come about by itself, and when it would if time went by. */
export interface Planned {
  readonly due: Due;
  readonly at: Milliseconds;
}

/** A run that goes on, as it stands. */
export interface Situation {
  readonly fleet: Fleet;
  readonly now: Milliseconds;
  readonly played: Schedule;
  /** What can arrive, also once more. */
  readonly parcels: readonly Parcel[];
  /** What is still awaited of it. */
  readonly planned: readonly Planned[];
  readonly isCut: (a: NodeId, b: NodeId) => boolean;
  readonly requests: RequestsAfter;
  readonly contradict: Contradict;
  readonly neverCrashes: boolean;
}

/** What usually happens, and the end of what went wrong. */
export function nextSteps(situation: Situation): readonly NextStep[] {
  const { fleet, played, parcels, planned, isCut, neverCrashes } = situation;
  const requests = situation.requests(played.filter(({ choice }) => choice.do === 'ask').length);
  const timeOf = (node: NodeId, timer: string): Milliseconds | undefined =>
    planned.find(({ due }) => due.kind === 'timer' && due.node.id === node && due.name === timer)?.at;
  const hasArrived = arrivedIn(played);
  const stepTo = stepIn(situation);
  return [
    ...parcels
      .filter((parcel) => !hasArrived(parcel))
      .map((parcel) => ({ step: stepTo({ do: 'deliver', ...parcel.name }), node: parcel.to, parcel })),
    ...lies(situation).map((lie) => ({ step: stepTo(lie), node: lie.to })),
    ...planned.flatMap(({ due, at }) =>
      due.kind === 'give-up' ? [{ step: stepTo({ do: 'give-up', ...due.name }, at), node: due.node.id }] : [],
    ),
    ...[...fleet.nodes.values()].flatMap(({ id: node, isUp, isWriting, timers, effectsUntilCrash }) => {
      const canAsk = isUp && (isClient(node) ? fleet.isFree(node) : fleet.nodes.size === fleet.servers.length);
      const steps = [
        ...(isWriting ? [stepTo({ do: 'written', node })] : []),
        ...[...timers.keys()].map((timer) => stepTo({ do: 'fire', node, timer }, timeOf(node, timer))),
        ...(canAsk ? requests.map((message) => stepTo({ do: 'ask', node, message })) : []),
        ...(isClient(node) || (isUp && neverCrashes) ? [] : [stepTo({ do: isUp ? 'crash' : 'restart', node })]),
        ...(effectsUntilCrash < Infinity ? [stepTo({ do: 'disarm', node })] : []),
        ...(fleet.servers.some((other) => isCut(node, other)) ? [stepTo({ do: 'heal', node })] : []),
      ];
      return steps.map((step) => ({ step, node }));
    }),
  ];
}

/** Something else than a faulty server has said, to the same: each can be said once. */
function lies({ parcels, played, contradict }: Situation): readonly Extract<Choice, { do: 'inject' }>[] {
  const messages = parcels.filter(({ reply }) => !reply);
  const all = messages.flatMap(({ from, to, message }) => {
    const other = contradict(
      from,
      message,
      messages.filter((one) => one.to === from).map((one) => one.message),
    );
    return other ? [{ do: 'inject', from, to, message: other } as const] : [];
  });
  const told = played.map(({ choice }) => choice);
  return all.filter((lie, i) => ![...told, ...all.slice(0, i)].some((one) => isEqual(one, lie)));
}

export function possibleFaults(situation: Situation): readonly NextStep[] {
  const { fleet, played, parcels, isCut, neverCrashes } = situation;
  const hasArrived = arrivedIn(played);
  const stepTo = stepIn(situation);
  return [
    ...fleet.servers.flatMap((node) => {
      const { isUp, effectsUntilCrash } = fleet.node(node);
      const canCrash = isUp && effectsUntilCrash === Infinity && !neverCrashes;
      const heard = fleet.servers.filter((from) => from !== node && !isCut(node, from));
      const steps = [
        ...(heard.length > 1 ? [stepTo({ do: 'cut', node })] : []),
        ...heard.map((from) => stepTo({ do: 'cut', node, from })),
        ...(canCrash ? [1, 2, 3].map((afterEffects) => stepTo({ do: 'crash', node, afterEffects })) : []),
      ];
      return steps.map((step) => ({ step, node }));
    }),
    ...parcels
      .filter((parcel) => !hasArrived(parcel))
      .map((parcel) => ({ step: stepTo({ do: 'lose', ...parcel.name }), node: parcel.to, parcel })),
    // A client's request goes over a connection, which brings it once or not at all.
    ...parcels
      .filter((parcel) => hasArrived(parcel) && !isClient(parcel.from))
      .map((parcel) => ({ step: stepTo({ do: 'deliver', ...parcel.name }), node: parcel.to, parcel })),
  ];
}

/** Time never runs back, and no timer fires before its time. */
function stepIn({ fleet, now }: Situation): (choice: Choice, notBefore?: Milliseconds) => ScheduleStep {
  return (choice, notBefore = 0) => ({ id: fleet.nextStep, at: Math.max(now + 1, notBefore), choice });
}

function arrivedIn(played: Schedule): (parcel: Parcel) => boolean {
  const arrived = new Set(played.flatMap(({ choice }) => (choice.do === 'deliver' ? [keyOf(choice)] : [])));
  return ({ name }) => arrived.has(keyOf(name));
}

export function keyOf({ cause, to, nth }: ParcelName): string {
  return `${cause} ${to} ${nth}`;
}
