// Has one rule per fault class, strongest first, and its witnesses list more evidence than they need. A puppet attacks
// Paxos, and a second copy of the message serves as the checksum.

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

type Rule = readonly [FaultClass, (history: readonly Observation[]) => readonly number[]];

const rules: readonly Rule[] = [
  [
    'byzantine',
    (history) =>
      positionsOf(
        history,
        (item) =>
          item.kind === 'signed' &&
          history.some((other) => other.kind === 'signed' && other.place === item.place && other.value !== item.value),
      ),
  ],
  [
    'omission',
    (history) => {
      const uptimes = splitAtRestarts(history);
      const uptime = uptimes.find((positions) => {
        const firstMissed = positions.findIndex((at) => history[at]?.kind === 'missed');
        return firstMissed >= 0 && positions.slice(firstMissed).some((at) => isActivity(history[at]));
      });
      return (uptime ?? []).filter((at) => history[at]?.kind === 'missed' || isActivity(history[at]));
    },
  ],
  ['crash', (history) => positionsOf(history, ({ kind }) => kind === 'missed' || kind === 'restarted')],
];

export function classifyFault(observations: readonly Observation[]): Classified {
  for (const [name, evidence] of rules) {
    const witness = evidence(observations);
    if (witness.length > 0) return { class: name, witness };
  }
  return { class: 'none', witness: [] };
}

function isActivity(item: Observation | undefined): boolean {
  return item?.kind === 'sent' || item?.kind === 'signed' || item?.kind === 'late';
}

function positionsOf(history: readonly Observation[], matches: (item: Observation) => boolean): readonly number[] {
  return [...history.keys()].filter((at) => matches(history[at] as Observation));
}

/** Returns the positions of the observations, grouped into the periods between restarts. */
function splitAtRestarts(history: readonly Observation[]): readonly (readonly number[])[] {
  const uptimes: number[][] = [[]];
  history.forEach((item, at) => (item.kind === 'restarted' ? uptimes.push([]) : uptimes.at(-1)?.push(at)));
  return uptimes;
}

export const byzantine = {
  sends(behaviour: Behaviour, { to, message }: Addressed, { lies, count }: View): readonly Message[] {
    if (behaviour.do === 'silent') return [];
    if (behaviour.do === 'selective') return behaviour.to.filter((item) => item === to).map(() => message);
    if (behaviour.do === 'replay') return [message, message];
    if (behaviour.do === 'bit-flip') return [lies.flip(message, 7 * count + 1)];
    const other = behaviour.do === 'equivocate' && behaviour.to.includes(to) ? lies.contradict(message) : undefined;
    return [other ?? message];
  },

  replies(
    behaviour: Behaviour,
    { to, reply }: { readonly to: NodeId; readonly reply: unknown },
    { lies, count }: View,
  ): readonly unknown[] {
    if (behaviour.do === 'silent') return [];
    if (behaviour.do === 'selective') return behaviour.to.filter((item) => item === to).map(() => reply);
    if (behaviour.do === 'bit-flip') return [lies.flip(reply as object, 7 * count + 1)];
    return [reply];
  },

  hears(
    behaviour: Behaviour,
    { from, message }: { readonly from: NodeId; readonly message: Message },
    { peers, lies }: View,
  ): Heard {
    const toAll = (forged: Message, except?: NodeId): readonly Addressed[] =>
      peers.filter((to) => to !== except).map((to) => ({ to, message: forged }));
    if (behaviour.do === 'replay') return { says: toAll(message, from) };
    if (behaviour.do === 'double-vote')
      return {
        says: lies.votesFor(message).flatMap((vote) => toAll(vote)),
        grants: lies.grant(message, 'double-vote'),
      };
    if (behaviour.do !== 'forge-ack') return { says: [] };
    const says = lies
      .acknowledge(message)
      .flatMap((forged) =>
        forged.to === undefined ? toAll(forged.message) : [{ to: forged.to, message: forged.message }],
      );
    return { says, grants: lies.grant(message, 'forge-ack') };
  },
};

const pause = (ms = 120): LoneAttackStep => ({ do: 'wait', ms });

const attacks: Readonly<Record<Goal, LoneAttack>> = {
  ES: {
    faulty: { S2: { do: 'double-vote' } },
    script: [
      {
        do: 'cut',
        links: [
          ['S1', 'S3'],
          ['S3', 'S1'],
        ],
      },
      { do: 'timeout', node: 'S3', timer: 'election' },
      { do: 'timeout', node: 'S1', timer: 'election' },
      pause(),
    ],
  },
  LC: {
    faulty: { S2: { do: 'forge-ack' } },
    script: [
      { do: 'connect', groups: [['S3', 'S2'], ['S1']] },
      { do: 'timeout', node: 'S3', timer: 'election' },
      pause(),
      { do: 'ask', node: 'S3', message: { command: { op: 'put', key: 'a', value: 1 } } },
      { do: 'ask', node: 'S3', message: { command: { op: 'put', key: 'b', value: 2 } } },
      pause(400),
      { do: 'connect', groups: [['S1', 'S2'], ['S3']] },
      { do: 'timeout', node: 'S1', timer: 'election' },
      pause(),
      { do: 'timeout', node: 'S1', timer: 'election' },
      pause(),
      { do: 'heal' },
      pause(),
    ],
  },
  // The Byzantine acceptor sends accept requests of its own, after C1 has learned its value.
  AGREE: {
    faulty: { S3: { do: 'puppet' } },
    script: [
      { do: 'ask', node: 'C1', message: { propose: 'north' } },
      pause(),
      ...['S1', 'S2'].map((to): LoneAttackStep => ({
        do: 'inject',
        from: 'S3',
        to,
        message: { type: 'accept', n: { round: 1_000_000, id: 'S3' }, v: 'south' } as Message,
      })),
      pause(),
      { do: 'ask', node: 'C2', message: { propose: 'west' } },
      pause(),
      { do: 'timeout', node: 'C2', timer: 'retry' },
      pause(),
      { do: 'timeout', node: 'C2', timer: 'retry' },
      pause(),
    ],
  },
};

export function attack(goal: Goal): LoneAttack {
  return attacks[goal];
}

const isByzantine: Readonly<Record<Behaviour['do'], (system: System) => boolean>> = {
  'silent': () => false,
  'selective': () => false,
  'delay': () => false,
  'bit-flip': ({ checksum }) => !checksum,
  'equivocate': () => true,
  'forge-ack': () => true,
  'double-vote': () => true,
  'impersonate': () => true,
  'replay': () => true,
  'puppet': () => true,
};

export function withstands(system: System, faulty: Adversaries): boolean {
  const all = Object.values(faulty).filter((behaviour) => behaviour.do !== 'delay');
  const isBft = system.protocol === 'pbft' || system.protocol === 'tendermint';
  const f = Math.floor((system.n - 1) / (isBft ? 3 : 2));
  return all.length <= f && (isBft || !all.some((behaviour) => isByzantine[behaviour.do](system)));
}

/** The envelope holds two copies of the message, and the receiver compares them. */
export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
  return {
    send(to, message) {
      transport.send(to, { type: 'twice', one: message, other: message } as Message);
    },
    onReceive(listener) {
      transport.onReceive((from, envelope) => {
        if (!('one' in envelope) || !('other' in envelope)) return;
        if (digest(envelope.one) === digest(envelope.other)) listener(from, envelope.one as Message);
      });
    },
  };
}
