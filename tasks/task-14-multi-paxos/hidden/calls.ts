import {
  attributeToCall,
  canonicalText,
  describeDifferences,
  isEqual,
  plainProblem,
  wrong,
  type Call,
  type CallOutcome,
  type CheckResult,
  type Row,
  type WrongFact,
} from '#harness/suite';
import type {
  AcceptSlot,
  Ballot,
  Command,
  Decide,
  NodeId,
  PrepareSlots,
  PromiseSlots,
  ReplicaState,
  Slot,
  SlotVote,
} from '#tasks/task-14-multi-paxos';

export type ReplicaRow = Row<ReplicaState>;

export type Outcome = CallOutcome<ReplicaState>;

export const threeServers: readonly NodeId[] = ['S1', 'S2', 'S3'];

export const threeServerDefaults = { servers: threeServers, state: {} } as const;

export interface Sent<M> {
  readonly to: NodeId;
  readonly message: M;
}

const sentBy = <M>(type: string, outcomes: readonly Outcome[]): readonly Sent<M>[] =>
  outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'send' && effect.message.type === type
        ? [{ to: effect.to, message: effect.message as unknown as M }]
        : [],
    ),
  );

export const preparesOf = (outcomes: readonly Outcome[]): readonly Sent<PrepareSlots>[] => sentBy('prepare', outcomes);

export const acceptsOf = (outcomes: readonly Outcome[]): readonly Sent<AcceptSlot>[] => sentBy('accept', outcomes);

export const decidesOf = (outcomes: readonly Outcome[]): readonly Sent<Decide>[] => sentBy('decide', outcomes);

const appliedIn = (outcomes: readonly Outcome[]): readonly { index: Slot; entry: unknown; result: unknown }[] =>
  outcomes.flatMap(({ effects }) => effects.flatMap((effect) => (effect.kind === 'apply' ? [effect] : [])));

export const startPrepare: Call = { call: 'startPrepare', mayWait: true };

export const learn = (slot: Slot, v: Command): Call => ({ call: 'learn', with: { slot, v }, mayWait: true });

export const heartbeat: Call = { call: 'onHeartbeat', mayWait: true };

export const propose = (command: Command): Call => ({ call: 'propose', with: command, mayWait: true });

export const seeBallot = (n: Ballot): Call => ({ call: 'onBallot', with: n, mayWait: true });

export const prepare = (n: Ballot, fromSlot: Slot = 1, toSlot?: Slot): Call => ({
  call: 'onPrepare',
  with: { type: 'prepare', n, fromSlot, ...(toSlot !== undefined && { toSlot }) },
  mayWait: true,
});

export const accept = (n: Ballot, slot: Slot, v: Command): Call => ({
  call: 'onAccept',
  with: { type: 'accept', n, slot, v },
  mayWait: true,
});

/** Lets the next call start while this one awaits. */
export const overlapping = (call: Call): Call => ({ ...call, defersWrites: true, timers: 0 });

/** A starting state, with the ballot and prepares that `startPrepare` produced from it. */
export interface BallotAttempt {
  readonly state: Partial<ReplicaState>;
  readonly servers: readonly NodeId[];
  /** Calls made before `startPrepare`, usually to learn chosen slots. */
  readonly priorCalls: readonly Call[];
  readonly n: Ballot;
  /** The first slot whose value isn't known to be chosen. */
  readonly firstOpenSlot: Slot;
  /** The prepares sent to each peer, in order. */
  readonly prepares: readonly PrepareSlots[];
}

/** Returns calls that deliver a promise from `from` for every prepare. Each reports the `votes` in its slot range. */
export function promises(
  { prepares, n }: Pick<BallotAttempt, 'prepares' | 'n'>,
  from: NodeId,
  votes: readonly SlotVote[] = [],
): readonly Call[] {
  return prepares.map(({ fromSlot, toSlot }) => {
    const accepted = votes.filter(({ slot }) => fromSlot <= slot && slot <= (toSlot ?? Infinity));
    const request: PrepareSlots = { type: 'prepare', n, fromSlot, ...(toSlot !== undefined && { toSlot }) };
    return {
      call: 'onPromise',
      with: { from, request, reply: { type: 'promise', n, accepted } satisfies PromiseSlots },
      mayWait: true,
    };
  });
}

export const accepted = (from: NodeId, n: Ballot, slot: Slot, v: Command): Call => ({
  call: 'onAccepted',
  with: { from, request: { type: 'accept', n, slot, v }, reply: { type: 'accepted', n, slot } },
  mayWait: true,
});

export const covers = (prepares: readonly PrepareSlots[], slot: Slot): boolean =>
  prepares.some(({ fromSlot, toSlot }) => fromSlot <= slot && slot <= (toSlot ?? Infinity));

/** Describes how a vote that a promise reports differs from the acceptor's vote in that slot. */
export function describeWrongVote(reported: SlotVote, votes: ReplicaState['accepted']): string {
  // The submission may report the slot as a string.
  const slot = Number.parseInt(String(reported.slot), 10);
  const vote = votes[slot];
  return vote
    ? `its promise reports a vote for slot ${slot} that differs from the accepted one:\n${describeDifferences('vote', reported, { slot, ...vote })}`
    : `its promise reports ${canonicalText(reported)}, although the server has accepted nothing in that slot`;
}

interface ExecutionExample {
  readonly name: string;
  readonly calls: readonly Call[];
  /** The results that must be reported, from slot 1 on. An undefined element matches any result. */
  readonly results: readonly unknown[];
  readonly because: string;
}

export const ok = (value: unknown = null): unknown => ({ ok: true, value });

/** Builds a row that requires the replica to execute one slot per expected result, in slot order. */
export function executedRow({ name, calls, results: expected, because }: ExecutionExample): ReplicaRow {
  return {
    ...threeServerDefaults,
    name,
    calls,
    leaves: { lastApplied: expected.length },
    check: (outcomes) => {
      const applied = appliedIn(outcomes);
      const slots = applied.map(({ index }) => index).join(', ');
      if (slots !== expected.map((_, i) => i + 1).join(', '))
        return {
          kind: 'wrong-slots',
          message: `it executed ${slots === '' ? 'nothing' : `slots ${slots}`}; expected ${expected.length === 0 ? 'nothing' : `slots ${expected.map((_, i) => i + 1).join(', ')}`}`,
          wrong: findWrongSlot(outcomes, expected.length),
        };
      const unrecorded = checkLearnedCommands(calls, outcomes);
      if (unrecorded !== undefined) return unrecorded;
      const incorrect = applied.find(
        ({ result }, i) =>
          expected[i] !== undefined &&
          canonicalText(normalizeResult(result)) !== canonicalText(normalizeResult(expected[i])),
      );
      return (
        incorrect && {
          kind: 'wrong-result',
          message: `slot ${incorrect.index} had the result ${canonicalText(incorrect.result)}; expected ${canonicalText(normalizeResult(expected[incorrect.index - 1]))}`,
          wrong: wrongApply(incorrect, outcomes, 'result'),
        }
      );
    },
    because,
    explains: ['state', 'wrong-slots', 'wrong-result'],
  };
}

function wrongApply(effect: { readonly index: Slot }, outcomes: readonly Outcome[], field?: string): WrongFact {
  const index = outcomes.findIndex((outcome) => appliedIn([outcome]).some((one) => one === effect));
  return attributeToCall(index, wrong.action('apply', { index: effect.index }, field));
}

/** Finds the first departure from executing slots 1 to `count` in order. */
function findWrongSlot(outcomes: readonly Outcome[], count: number): WrongFact {
  const applied = appliedIn(outcomes);
  const misplaced = applied.find(({ index }, i) => i >= count || index !== i + 1);
  return misplaced ? wrongApply(misplaced, outcomes) : wrong.missing('apply', { index: applied.length + 1 });
}

/** Requires each learned command to be in `state.chosen`, and to be reported unchanged. */
function checkLearnedCommands(calls: readonly Call[], outcomes: readonly Outcome[]): CheckResult {
  const applied = appliedIn(outcomes);
  for (const call of calls.filter((one) => one.call === 'learn')) {
    const { slot, v } = call.with as Pick<SlotVote, 'slot' | 'v'>;
    const [recorded, reported] = [outcomes.at(-1)?.state.chosen[slot], applied[slot - 1]];
    if (!isEqual(recorded, v))
      return plainProblem(describeDifferences(`state.chosen[${slot}]`, recorded, v), wrong.state('chosen', slot));
    if (reported && !isEqual(reported.entry, v))
      return plainProblem(
        `it passed ctx.apply ${canonicalText(reported.entry)} for slot ${slot}; expected the chosen command, ${canonicalText(v)}`,
        wrongApply(reported, outcomes, 'entry'),
      );
  }
  return undefined;
}

/** Normalizes a result: drops the error message and treats a missing value as null. */
function normalizeResult(result: unknown): unknown {
  const { ok: isOk, value } = (result ?? {}) as { readonly ok?: unknown; readonly value?: unknown };
  return isOk === true ? { ok: true, value: value ?? null } : { ok: isOk };
}

/** Finds a decide message that announces `slot` as chosen. */
export const findAnnouncement = (outcomes: readonly Outcome[], slot: Slot): Sent<Decide> | undefined =>
  decidesOf(outcomes).find(({ message }) => ('slot' in message ? message.slot === slot : message.chosenUpTo >= slot));

/** States that announcing a slot was wrong. A watermark may be due, but with a lower value. */
export const wrongAnnouncement = (sent: Sent<Decide>, outcomes?: readonly Outcome[]): WrongFact =>
  wrong.effect(sent, 'slot' in sent.message ? undefined : 'chosenUpTo', outcomes);
