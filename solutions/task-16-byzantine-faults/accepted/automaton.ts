// Classifies with an automaton that reads the observations once, and uses the optional class 'timing'. The attacks hold
// messages back instead of cutting links, and the checksum doesn't use `digest`.

import type {
  Addressed,
  Adversaries,
  Behaviour,
  Classified,
  FaultClass,
  Goal,
  Heard,
  LoneAttack,
  LoneAttackStep,
  Message,
  NodeId,
  Observation,
  System,
  Transport,
  View,
} from '#harness';

interface State {
  /** The first value that the node signed for each `place`, and its position in the list. */
  readonly signed: ReadonlyMap<string, readonly [value: string, at: number]>;
  /** The position of the first `missed` since the last restart. */
  readonly firstMissed: number | null;
  readonly faultClass: FaultClass;
  readonly witness: readonly number[];
}

const order: readonly FaultClass[] = ['none', 'crash', 'omission', 'timing', 'byzantine'];

export function classifyFault(observations: readonly Observation[]): Classified {
  const start: State = { signed: new Map(), firstMissed: null, faultClass: 'none', witness: [] };
  const { faultClass, witness } = observations.reduce(next, start);
  return { class: faultClass, witness };
}

function next(state: State, observation: Observation, at: number): State {
  switch (observation.kind) {
    case 'missed':
      return raiseTo({ ...state, firstMissed: state.firstMissed ?? at }, 'crash', [at]);
    case 'restarted':
      return raiseTo({ ...state, firstMissed: null }, 'crash', [at]);
    case 'sent':
      return afterActivity(state, at);
    case 'late':
      return raiseTo(afterActivity(state, at), 'timing', [at]);
    case 'signed': {
      const [value, since] = state.signed.get(observation.place) ?? [observation.value, at];
      const signed = new Map(state.signed).set(observation.place, [value, since]);
      const after = afterActivity({ ...state, signed }, at);
      return value === observation.value ? after : raiseTo(after, 'byzantine', [since, at]);
    }
    default:
      return state;
  }
}

function afterActivity(state: State, at: number): State {
  return state.firstMissed === null ? state : raiseTo(state, 'omission', [state.firstMissed, at]);
}

function raiseTo(state: State, faultClass: FaultClass, witness: readonly number[]): State {
  return order.indexOf(faultClass) > order.indexOf(state.faultClass) ? { ...state, faultClass, witness } : state;
}

type Kind = Behaviour['do'];

/** Whether the behaviour lists this node in its `to`. */
const isTarget = (behaviour: Behaviour, to: NodeId): boolean => 'to' in behaviour && behaviour.to.includes(to);

const senders: Partial<Record<Kind, (behaviour: Behaviour, out: Addressed, view: View) => readonly Message[]>> = {
  'silent': () => [],
  'selective': (behaviour, { to, message }) => (isTarget(behaviour, to) ? [message] : []),
  'equivocate': (behaviour, { to, message }, { lies }) => [
    (isTarget(behaviour, to) ? lies.contradict(message) : undefined) ?? message,
  ],
  'bit-flip': (_behaviour, { message }, { lies, count }) => [lies.flip(message, count)],
  'replay': (_behaviour, { message }) => [message, message, message],
};

export const byzantine = {
  sends: (behaviour: Behaviour, out: Addressed, view: View): readonly Message[] =>
    senders[behaviour.do]?.(behaviour, out, view) ?? [out.message],

  replies(
    behaviour: Behaviour,
    { to, reply }: { readonly to: NodeId; readonly reply: unknown },
    { lies, count }: View,
  ): readonly unknown[] {
    if (behaviour.do === 'silent' || (behaviour.do === 'selective' && !isTarget(behaviour, to))) return [];
    if (behaviour.do === 'bit-flip' && reply instanceof Object) return [lies.flip(reply, count)];
    return [reply];
  },

  hears(
    { do: kind }: Behaviour,
    { from, message }: { readonly from: NodeId; readonly message: Message },
    { peers, lies }: View,
  ): Heard {
    const says: Addressed[] = [];
    if (kind === 'replay') for (const to of peers) if (to !== from) says.push({ to, message });
    if (kind === 'double-vote')
      for (const vote of lies.votesFor(message)) for (const to of peers) says.push({ to, message: vote });
    if (kind === 'forge-ack') {
      for (const ack of lies.acknowledge(message))
        for (const to of ack.to === undefined ? peers : [ack.to]) says.push({ to, message: ack.message });
    }
    return kind === 'double-vote' || kind === 'forge-ack' ? { says, grants: lies.grant(message, kind) } : { says };
  },
};

/** S1 is the Byzantine server. The scripts hold messages back instead of cutting links. */
export function attack(goal: Goal): LoneAttack {
  const wait: LoneAttackStep = { do: 'wait', ms: 150 };
  const hold = (from: NodeId, to: NodeId): LoneAttackStep => ({ do: 'hold', from, to });
  const fire = (node: NodeId, timer: string): LoneAttackStep => ({ do: 'timeout', node, timer });
  const separate = (a: NodeId, b: NodeId): readonly LoneAttackStep[] => [hold(a, b), hold(b, a)];
  if (goal === 'ES')
    return {
      faulty: { S1: { do: 'double-vote' } },
      script: [...separate('S2', 'S3'), fire('S2', 'election'), wait, fire('S3', 'election'), wait],
    };
  if (goal === 'LC') {
    // A vote for whoever lacks the entry.
    return {
      faulty: { S1: { do: 'double-vote' } },
      script: [
        fire('S3', 'election'),
        wait,
        ...separate('S2', 'S3'),
        { do: 'ask', node: 'S3', message: { command: { op: 'put', key: 'k', value: 7 } } },
        wait,
        fire('S2', 'election'),
        wait,
      ],
    };
  }
  return {
    faulty: { S1: { do: 'forge-ack' } },
    script: [
      ...['C1', 'S3', 'C2', 'S2'].flatMap((_, i, all) => (i % 2 === 0 ? separate(all[i] ?? '', all[i + 1] ?? '') : [])),
      { do: 'ask', node: 'C1', message: { propose: 1 } },
      wait,
      { do: 'ask', node: 'C2', message: { propose: 2 } },
      wait,
      fire('C2', 'retry'),
      wait,
    ],
  };
}

export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
  let omissionCount = 0;
  let byzantineCount = 0;
  for (const { do: kind } of Object.values(faulty)) {
    if (kind === 'delay') continue;
    if (kind === 'silent' || kind === 'selective' || (checksum && kind === 'bit-flip')) omissionCount++;
    else byzantineCount++;
  }
  const [byzantineMax, factor] = protocol === 'raft' || protocol === 'paxos' ? [0, 2] : [Infinity, 3];
  return byzantineCount <= byzantineMax && factor * (omissionCount + byzantineCount) < n;
}

/** A polynomial hash of the text. Changing one character changes the result. */
function sumOf(text: string): number {
  let sum = 1;
  for (let i = 0; i < text.length; i++) sum = (sum * 31 + text.charCodeAt(i)) % 1_000_003;
  return sum;
}

/** Sends each message as a JSON string. */
export function withChecksum(transport: Transport): Transport {
  return {
    send: (to, message) => {
      const text = JSON.stringify(message);
      transport.send(to, { type: 'text', text, sum: sumOf(text) } as Message);
    },
    onReceive: (listener) => {
      transport.onReceive((from, { text, sum }: Message & { readonly text?: unknown; readonly sum?: unknown }) => {
        if (typeof text === 'string' && sumOf(text) === sum) listener(from, JSON.parse(text) as Message);
      });
    },
  };
}
