// Random calls and attacks. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { classOf, classRow, drawAdversaries, drawCounter, drawList, drawMessage, drawWrapperRow } from '#harness/suite';
import { edgeValues, faultsRules, loneAttack, property, replicasOf } from '#harness/suite';
import { results, sendsOver, shuffled, table, tagged, wireRows } from '#harness/suite';
import type { FuzzTarget, Random, Row } from '#harness/suite';
import type { Behaviour, Message, Observation, System } from '#tasks/task-16-byzantine-faults';

/** Strings for the `place` and `value` fields. Many collide if a solution joins, trims or converts them to numbers. */
const vocabularies = [
  { places: ['vote in term 1', 'vote in term 10', 'vote in term 11'], values: ['S1', 'S10', 's1'] },
  { places: ['prepare 1', 'prepare 11', 'commit 1'], values: ['1', '11', '01', '', '0', '1 '] },
  { places: ['0:1', '0', '0:1:2', ''], values: ['2', '1:2', '1:3'] },
  { places: Array.from({ length: 40 }, (_, i) => `commit ${i + 1}`), values: ['a1', 'b7'] },
];

const kinds = [
  'sent',
  'missed',
  'restarted',
  'signed',
  'late',
  'lost',
  'arrived',
  'garbled',
  'unheard',
  'accused',
] as const;

/**
 * Draws observations about one node. A history uses only some kinds and rarely has conflicting signed values, so that
 * even long histories cover all fault classes.
 */
function drawHistory(random: Random): readonly Observation[] {
  const { places, values } = random.pick(vocabularies);
  const allowedKinds = ['signed' as const, ...kinds.filter(() => random.chance(0.55))];
  const lengthMax = random.pick([6, 12, 30, 120]);
  return drawList(random, lengthMax, (): Observation => {
    const kind = random.pick(allowedKinds);
    if (kind === 'restarted') return { kind };
    const peer = random.pick(['S2', 'S3', 'S4', 'S10']);
    if (kind === 'unheard') return { kind, by: peer };
    if (kind !== 'signed' && kind !== 'accused')
      return { kind, to: peer, message: random.pick(['a heartbeat', 'a vote']) };
    const place = random.pick(places);
    if (kind === 'accused') return { kind, by: peer, place, value: random.pick(values) };
    const usualValue = values[places.indexOf(place) % values.length] as string;
    return { kind, place, value: random.chance(5 / lengthMax) ? random.pick(values) : usualValue };
  });
}

export const classifyTarget = property({
  rule: faultsRules.weakest,
  weight: 40,
  row: (random) => {
    const seen = drawHistory(random);
    const because =
      'Return the weakest class that explains the observations, and a witness that is enough to prove that class.';
    return classRow({ name: 'a generated history', seen, is: classOf(seen), because });
  },
});

function drawToleranceRow(random: Random): Row {
  const protocol = random.pick<System['protocol']>(['raft', 'paxos', 'pbft', 'tendermint']);
  const [n, checksum] = [random.between(1, random.pick([7, 13, 40])), random.chance(0.5)];
  const factor = protocol === 'raft' || protocol === 'paxos' ? 2 : 3;
  const benign: readonly Behaviour['do'][] = [
    'silent',
    'selective',
    'delay',
    ...(checksum ? ['bit-flip' as const] : []),
  ];
  const faultyIds = shuffled(replicasOf(n), random).slice(
    0,
    Math.max(0, Math.floor(n / factor) + random.between(-2, 2)),
  );
  const faulty = drawAdversaries(random, { servers: n }, faultyIds, random.chance(0.5) ? undefined : benign);
  const f = Object.values(faulty).filter((behaviour) => behaviour.do !== 'delay').length;
  const untoleratedFault =
    factor === 2 ? Object.values(faulty).find((behaviour) => !benign.includes(behaviour.do)) : undefined;
  return {
    name: 'a generated system',
    calls: [{ call: 'withstands', args: [{ protocol, n, checksum }, faulty] }],
    returns: !untoleratedFault && n >= factor * f + 1,
    because: untoleratedFault
      ? `“${untoleratedFault.do}” is a Byzantine fault here, and this protocol tolerates no Byzantine faults.`
      : `Slow servers don't count, so f = ${f}. That requires ${factor}f + 1 = ${factor * f + 1} servers, and n = ${n}.`,
  };
}

export const toleranceTarget = property({ rule: faultsRules.bound, row: drawToleranceRow, weight: 20 });

export const wrapperTarget = property({ rule: faultsRules.shells, row: drawWrapperRow, weight: 40 });

function drawPayload(random: Random): Message {
  if (random.chance(0.4)) return drawMessage(random, random.pick(['raft', 'paxos', 'pbft']), 'S1');
  const drawValue = (): unknown =>
    random.pick([random.pick(edgeValues), drawCounter(random), 'a long text: "x" | \\ \n'.repeat(15)]);
  const fields = drawList(
    random,
    3,
    () => [random.pick(['value', 'message', 'to', 'from', 'length', '0']), drawValue()] as const,
  );
  return { type: 'note', ...Object.fromEntries(fields) };
}

export const checksumTarget: FuzzTarget = {
  weight: 4,
  check: async (random) => {
    const first = drawPayload(random);
    const messages = [first, ...drawList(random, 2, () => (random.chance(0.7) ? drawPayload(random) : first))];
    const link = { peer: random.pick(['S3', 'S4', 'S5']), bits: [random.between(0, 15), random.between(16, 30)] };
    const rule = faultsRules.checksum;
    const sent = await results<object>({ rule, state: {}, calls: [sendsOver(messages, link.peer)] });
    const rows = wireRows(messages, sent, link).map((row) => tagged('generated', row));
    await table({ rule, rows, once: true });
  },
};

/** An attack may depend on timing, so it gets many seeds to succeed. */
const attackTarget: FuzzTarget = {
  weight: 1,
  check: (random) => loneAttack({ goal: random.pick(['ES', 'LC', 'AGREE']), rule: faultsRules.attacks, seeds: 200 }),
};

export const targets: readonly FuzzTarget[] = [
  classifyTarget,
  toleranceTarget,
  wrapperTarget,
  checksumTarget,
  attackTarget,
];
