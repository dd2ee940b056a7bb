import { clientsOf, serversOf } from '../../harness/cluster/run-conditions.ts';
import type { ObservedRun, Reaction } from '../../harness/cluster/reactions.ts';
import type { ScriptStep } from '../../harness/cluster/scenario.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { CLUSTER_SIZES, type Size, type SizeTable } from '../../harness/suite/fuzz/sizes.ts';
import { requireProgress } from '../../harness/suite/scenarios/require-progress.ts';
import { crash, heal, restart, wait } from '../../harness/suite/scenarios/script.ts';
import { paxosInvariants, paxosRules } from './rules.ts';
import { asks, learns, onlyHears, retry } from './script.ts';

// There is one decision, so there is no log, and no distance between a request and its retry.
const axes = {
  servers: CLUSTER_SIZES,
  // With C1, fewer than ten: a solution may put C10 before or after C2, and the checkers assume one order.
  proposers: [1, 2, 5],
  // A solution chooses the format of its ballots, so they can't be built. Without nacks, it also needs one attempt for each.
  ballotsBehind: [0, 10, 130],
  earlierValue: ['none', 'chosen'],
  down: ['no acceptor', 'a minority'],
} as const;

type PaxosSize = Size<typeof axes>;

const STALL_MS = 60_000;
/** A proposer whose acceptors send no nacks may need this long for each ballot that it is behind. */
const ATTEMPT_MS_MAX = 30_000;

/** C1 uses up ballots while it is cut off. Then it gets promises, or gets "a" chosen by a bare majority, and crashes. */
function historyOf({ servers, ballotsBehind, earlierValue }: PaxosSize): readonly ScriptStep[] {
  const acceptors = serversOf({ servers });
  const lastAttempt: readonly ScriptStep[] =
    earlierValue === 'chosen'
      ? [onlyHears(acceptors, { C1: acceptors.slice(0, (servers >> 1) + 1) }), asks('C1', 'a'), learns('C1', 'a')]
      : [{ do: 'cut', links: acceptors.map((id) => [id, 'C1']) }, asks('C1', 'a'), wait(30)];
  return [
    onlyHears(acceptors, { C1: [] }),
    asks('C1', 'a'),
    ...Array.from({ length: ballotsBehind }, () => retry('C1')),
    wait(30),
    // This resets any wait that grows with each attempt.
    crash('C1'),
    restart('C1'),
    ...lastAttempt,
    crash('C1'),
    heal,
  ];
}

/** Requires that each of these proposers answers its request, without a further one. */
function* requireLearning(run: ObservedRun, proposers: readonly NodeId[], ballotsBehind = 0): Iterable<Reaction> {
  const waiting = (): readonly NodeId[] => proposers.filter((id) => !run.isFree(id));
  yield* requireProgress(run, {
    rule: paxosRules.progress,
    countMissing: () => waiting().length,
    stallMs: STALL_MS + ballotsBehind * ATTEMPT_MS_MAX,
    describeStall: () => ({
      summary: `${waiting()[0]} never learns a chosen value, although it can reach a majority of the acceptors`,
      expected: 'a proposer retries by itself until it has learned the chosen value',
      nodes: waiting().slice(0, 1),
    }),
  });
}

function nameOf({ servers, proposers, ballotsBehind, earlierValue, down }: PaxosSize): string {
  return [
    `${servers} ${servers === 1 ? 'acceptor' : 'acceptors'}`,
    `C1 ${ballotsBehind > 0 ? `retries ${ballotsBehind} times, ` : ''}gets ${earlierValue === 'chosen' ? '"a" chosen' : 'no reply'}, and crashes`,
    ...(down === 'a minority' ? ['a minority of the acceptors crashes'] : []),
    proposers === 1 ? 'then C2 proposes' : `then ${proposers} other proposers compete`,
  ].join('; ');
}

/** The sizes at which each proposer must learn the chosen value, after a single request. */
export const paxosSizes: SizeTable<typeof axes> = {
  axes,
  checkers: paxosInvariants,
  isPossible: ({ servers, down }) => servers >= 3 || down === 'no acceptor',
  scenarioAt(size) {
    const proposers = clientsOf({ clients: size.proposers + 1 }).slice(1);
    const down = size.down === 'a minority' ? serversOf(size).slice(0, (size.servers - 1) >> 1) : [];
    return {
      name: nameOf(size),
      servers: size.servers,
      clients: size.proposers + 1,
      disk: { writeMsMin: 0, writeMsMax: 0 },
      ...(size.ballotsBehind > 10 && { messageLimitFactor: 4 }),
      script: [...historyOf(size), ...down.map(crash), ...proposers.map((id) => asks(id, `value of ${id}`))],
      reactions: (run) => requireLearning(run, proposers, size.ballotsBehind),
    };
  },
};
