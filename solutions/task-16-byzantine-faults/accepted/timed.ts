// Scans the observations backwards, so its witnesses name the last evidence instead of the first. It uses the optional
// class 'timing'. The checksum is a field of the message, so there is no envelope.

import type {
  Addressed,
  Adversaries,
  Behaviour,
  Classified,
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

export function classifyFault(observations: readonly Observation[]): Classified {
  const numbered = observations.map((observation, at) => ({ observation, at }));
  for (const { observation, at } of numbered.toReversed()) {
    if (observation.kind !== 'signed') continue;
    const conflict = numbered.find(
      (earlier) =>
        earlier.at < at &&
        earlier.observation.kind === 'signed' &&
        earlier.observation.place === observation.place &&
        earlier.observation.value !== observation.value,
    );
    // The witness includes the restarts between the two, which suggest that the node forgot its vote.
    if (conflict)
      return { class: 'byzantine', witness: [conflict.at, ...restartsBetween(observations, conflict.at, at), at] };
  }
  const late = numbered.findLast(({ observation }) => observation.kind === 'late');
  if (late) return { class: 'timing', witness: [late.at] };
  let activity: number | undefined;
  for (const { observation, at } of numbered.toReversed()) {
    if (observation.kind === 'restarted') activity = undefined;
    else if (observation.kind === 'sent' || observation.kind === 'signed') activity = at;
    else if (observation.kind === 'missed' && activity !== undefined)
      return { class: 'omission', witness: [at, activity] };
  }
  const crash = numbered.findLast(
    ({ observation }) => observation.kind === 'missed' || observation.kind === 'restarted',
  );
  return crash ? { class: 'crash', witness: [crash.at] } : { class: 'none', witness: [] };
}

function restartsBetween(observations: readonly Observation[], from: number, to: number): readonly number[] {
  return [...observations.keys()].filter((at) => at > from && at < to && observations[at]?.kind === 'restarted');
}

/** Whether the behaviour applies to messages for this recipient. */
function affects(behaviour: Behaviour, to: NodeId): boolean {
  return behaviour.do === 'selective'
    ? !behaviour.to.includes(to)
    : behaviour.do === 'equivocate'
      ? behaviour.to.includes(to)
      : true;
}

function isAddressed(forged: { readonly to?: NodeId; readonly message: Message }): forged is Addressed {
  return forged.to !== undefined;
}

export const byzantine = {
  sends(behaviour: Behaviour, { to, message }: Addressed, { lies, count }: View): readonly Message[] {
    if (!affects(behaviour, to)) return [message];
    const { do: kind } = behaviour;
    if (kind === 'silent' || kind === 'selective') return [];
    if (kind === 'equivocate') return [lies.contradict(message) ?? message];
    if (kind === 'bit-flip') return [lies.flip(message, count * count)];
    return kind === 'replay' ? [message, message] : [message];
  },

  replies(
    behaviour: Behaviour,
    { to, reply }: { readonly to: NodeId; readonly reply: unknown },
    { lies, count }: View,
  ): readonly unknown[] {
    if (!affects(behaviour, to)) return [reply];
    const { do: kind } = behaviour;
    if (kind === 'silent' || kind === 'selective') return [];
    return [kind === 'bit-flip' && typeof reply === 'object' && reply ? lies.flip(reply, count * count) : reply];
  },

  hears(
    behaviour: Behaviour,
    { from, message }: { readonly from: NodeId; readonly message: Message },
    { peers, lies }: View,
  ): Heard {
    const { do: kind } = behaviour;
    const forgeries =
      kind === 'double-vote'
        ? lies.votesFor(message).map((vote) => ({ message: vote }))
        : kind === 'forge-ack'
          ? lies.acknowledge(message)
          : kind === 'replay'
            ? [{ message }]
            : [];
    const says = forgeries.flatMap((forged) =>
      isAddressed(forged)
        ? [{ to: forged.to, message: forged.message }]
        : peers.map((to) => ({ to, message: forged.message })),
    );
    const grants = kind === 'double-vote' || kind === 'forge-ack' ? lies.grant(message, kind) : undefined;
    return {
      says: kind === 'replay' ? says.filter(({ to }) => to !== from) : says,
      ...(grants !== undefined && { grants }),
    };
  },
};

export function attack(goal: Goal): LoneAttack {
  const script: LoneAttackStep[] = [];
  const runAndWait = (...steps: readonly LoneAttackStep[]): void => void script.push(...steps, { do: 'wait', ms: 200 });
  if (goal === 'AGREE') {
    script.push({
      do: 'cut',
      links: [
        ['C2', 'S1'],
        ['S1', 'C2'],
        ['C1', 'S3'],
        ['S3', 'C1'],
      ],
    });
    runAndWait({ do: 'ask', node: 'C1', message: { propose: { color: 'red' } } });
    runAndWait({ do: 'ask', node: 'C2', message: { propose: { color: 'blue' } } });
    for (let i = 0; i < 3; i++) runAndWait({ do: 'timeout', node: 'C2', timer: 'retry' });
    return { faulty: { S2: { do: 'forge-ack' } }, script };
  }
  if (goal === 'LC') {
    runAndWait({ do: 'timeout', node: 'S1', timer: 'election' });
    script.push({
      do: 'connect',
      groups: [
        ['S1', 'S3'],
        ['S2', 'S3'],
      ],
    });
    runAndWait({ do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 'x' } } });
    runAndWait({ do: 'timeout', node: 'S2', timer: 'election' });
    return { faulty: { S3: { do: 'double-vote' } }, script };
  }
  script.push({
    do: 'connect',
    groups: [
      ['S2', 'S1'],
      ['S3', 'S1'],
    ],
  });
  runAndWait({ do: 'timeout', node: 'S2', timer: 'election' });
  runAndWait({ do: 'timeout', node: 'S3', timer: 'election' });
  return { faulty: { S1: { do: 'double-vote' } }, script };
}

export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
  const kinds = Object.values(faulty)
    .map((behaviour) => behaviour.do)
    .filter((kind) => kind !== 'delay');
  switch (protocol) {
    case 'raft':
    case 'paxos': {
      const byzantineKinds = kinds.filter(
        (kind) => kind !== 'silent' && kind !== 'selective' && !(checksum && kind === 'bit-flip'),
      );
      return byzantineKinds.length === 0 && n - kinds.length > n / 2;
    }
    case 'pbft':
    case 'tendermint':
      return n - kinds.length > (2 * n) / 3;
  }
}

/** Adds the checksum as a field of the message. An existing field with that name is escaped. */
export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
  return {
    send: (to, message) =>
      transport.send(to, { ...renameFields(message, /^checksum/, 'checksum_'), checksum: digest(message) } as Message),
    onReceive: (listener) => {
      transport.onReceive((from, { checksum, ...fields }: Message & { readonly checksum?: unknown }) => {
        const message = renameFields(fields, /^checksum_/, 'checksum');
        if (checksum === digest(message)) listener(from, message);
      });
    },
  };
}

function renameFields(message: Message, pattern: RegExp, replacement: string): Message {
  const fields = Object.entries(message).map(([name, value]: [string, unknown]) => [
    name.replace(pattern, replacement),
    value,
  ]);
  return Object.fromEntries(fields) as Message;
}
