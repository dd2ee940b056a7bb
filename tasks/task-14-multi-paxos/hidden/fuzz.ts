// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { ballotText, canonicalText, drawCluster, drawCounter, drawList, drawRisingBallot } from '#harness/suite';
import { edgeValues, findAcceptorProblem, inSteps, multiPaxosRules, multiPaxosSpace, noop } from '#harness/suite';
import { orderOf, property, read, roundOf, shuffled, swap, swarm, table, tagged, write } from '#harness/suite';
import type { FuzzTarget, Random, RowStep } from '#harness/suite';
import type { Ballot, Command, PrepareSlots, ReplicaState, Slot } from '#tasks/task-14-multi-paxos';
import { accept, commandIn, drawLogLength, learn, learnUpTo, prepare, seeBallot, votesUpTo } from './calls.ts';
import { checkReported } from './checks.ts';
import { executedRow, ok } from './execution-rows.ts';
import { drawLeaderRow } from './leader-rows.ts';
import { sizes } from './sizes.ts';

/** An acceptor receives prepares and accept requests in any order, also for slots that it has executed. */
export const acceptorTarget: FuzzTarget = property<ReplicaState>({
  rule: multiPaxosRules.acceptance,
  row: (random) => {
    const { servers, self, peers } = drawCluster(random, 2);
    const round = drawCounter(random, 1);
    const ballots = Array.from({ length: 8 }, (_, i) => roundOf(round + (i >> 1), random.pick(peers))).sort(orderOf);
    const lastExecuted = drawLogLength(random);
    let promised = ballots[0] as Ballot;
    let votes = votesUpTo(lastExecuted, promised);
    const state = { promised, accepted: votes };
    const drawSlot = (): Slot =>
      Math.max(1, random.pick([lastExecuted, lastExecuted, 1, lastExecuted + 100]) + random.between(-1, 3));
    const drawPrepare = (n: Ballot): RowStep<ReplicaState> => {
      const fromSlot = drawSlot();
      const call = prepare(n, fromSlot, random.chance(0.3) ? fromSlot + random.between(9, 11) : undefined);
      const votesAtPrepare = votes;
      const expected = {
        promised,
        reply: { type: 'promise', n },
        isRepeat: orderOf(n, promised) === 0,
        leaves: {},
      } as const;
      return {
        calls: [call],
        check: (outcome) =>
          findAcceptorProblem(outcome, expected) ?? checkReported(outcome, votesAtPrepare, call.with as PrepareSlots),
      };
    };
    const drawAccept = (n: Ballot): RowStep<ReplicaState> => {
      const slot = drawSlot();
      // In every second open slot, each ballot proposes a different value.
      const v = slot <= lastExecuted || slot % 2 === 0 ? commandIn(slot) : write(slot, `c${ballotText(n)}`, slot);
      const isRepeat = canonicalText(votes[slot]?.n) === canonicalText(n);
      const expected = { promised, reply: { type: 'accepted', n, slot }, isRepeat, leaves: {} } as const;
      if (orderOf(n, promised) >= 0) votes = { ...votes, [slot]: { n, v } };
      return { calls: [accept(n, slot, v)], check: (outcome) => findAcceptorProblem(outcome, expected) };
    };
    const steps = drawList(random, 14, (i) => {
      const n = drawRisingBallot(random, ballots, i);
      const step = random.chance(0.3) ? drawPrepare(n) : drawAccept(n);
      if (orderOf(n, promised) > 0) promised = n;
      return step;
    });
    return {
      name: 'a series of prepares and accept requests',
      servers,
      self,
      state,
      because:
        'An acceptor rejects ballots below its promise, and persists before it replies. A promise reports its ' +
        'last vote in every slot that the prepare covers.',
      explains: [],
      ...inSteps([
        ...learnUpTo(lastExecuted).map((call) => ({ calls: [call] })),
        ...steps,
        drawPrepare(roundOf(round + 4, random.pick(peers))),
      ]),
    };
  },
});

/** A slot's command and its expected result. If `result` is omitted, any result is allowed. */
interface LogSlot {
  readonly command: Command;
  readonly result?: unknown;
}

/** Draws a log that contains duplicate requests. Each client's requests first appear in seq order. */
function drawLog(random: Random, clients: readonly string[], firstSeq: number): readonly LogSlot[] {
  const values = edgeValues.slice(random.between(0, edgeValues.length - 3)).slice(0, 3);
  const latest = new Map<string | undefined, LogSlot>();
  const requests: LogSlot[] = [];
  let stored = values[0];
  const drawRequest = (clientId: string): LogSlot => {
    const seq = (latest.get(clientId)?.command.seq ?? firstSeq - 1) + random.pick([1, 1, 1, 3]);
    const [op, expected, value] = [random.pick(['get', 'put', 'cas']), random.pick(values), random.pick(values)];
    if (op === 'get') return { command: read(clientId, seq), result: ok(stored) };
    const command = op === 'put' ? write(value, clientId, seq) : swap(expected, value, clientId, seq);
    if (op === 'cas' && expected !== stored) return { command, result: { ok: false } };
    stored = value;
    return { command, result: ok() };
  };
  const drawSlot = (i: number): LogSlot => {
    if (random.chance(0.1)) return { command: noop };
    if (random.chance(0.3) && requests.length > 0) {
      const retry = random.pick(requests);
      return latest.get(retry.command.clientId) === retry ? retry : { command: retry.command };
    }
    const request = drawRequest(clients.length === 0 ? `c${i}` : random.pick(clients));
    latest.set(request.command.clientId, request);
    requests.push(request);
    return request;
  };
  return [
    { command: write(stored, 'first'), result: ok() },
    ...drawList(random, random.pick([12, 12, 12, 30, 30, 250]), drawSlot),
  ];
}

/** Groups of client ids. The empty group means that each request comes from a new client. */
export const ordinaryClients: readonly (readonly string[])[] = [['c1'], ['c1', 'c11', 'c2'], []];

/** A replica learns a log's slots in any order, some of them repeatedly. It may also see new ballots in between. */
export const executionTarget = (
  clients: typeof ordinaryClients,
  seqMin: number,
  { seesBallots = true } = {},
): FuzzTarget =>
  property<ReplicaState>({
    rule: multiPaxosRules.once,
    weight: 6,
    row: (random) => {
      const log = drawLog(random, random.pick(clients), drawCounter(random, seqMin));
      const inSlotOrder = log.map(({ command }, i) => learn(i + 1, command));
      const calls = (random.chance(0.4) ? shuffled(inSlotOrder, random) : inSlotOrder).flatMap((call, i) =>
        random.chance(0.1) ? [call, random.pick([random.pick(inSlotOrder), seeBallot(roundOf(i + 1, 'S2'))])] : [call],
      );
      return executedRow({
        name: 'a log with repeated requests',
        calls: calls.filter(({ call }) => seesBallots || call === 'learn'),
        results: log.map(({ result }) => result),
        because:
          'Slots are executed in order. A request is executed only in its first slot. Its duplicates in later ' +
          'slots return the same result.',
      });
    },
  });

/** A server becomes the leader several times. In between, other leaders leave accepted values and gaps in the log. */
export const leaderTarget: FuzzTarget = {
  weight: 3,
  check: async (random) =>
    table({ rule: multiPaxosRules.slotChoice, rows: [tagged('generated', await drawLeaderRow(random))], once: true }),
};

export const targets: readonly FuzzTarget[] = [
  { ...swarm(multiPaxosSpace, { converges: true, searches: true, outlasts: true, sizes: [sizes] }), weight: 4 },
  acceptorTarget,
  executionTarget([...ordinaryClients, ['a', 'b', '1', '01']], 0),
  leaderTarget,
];
